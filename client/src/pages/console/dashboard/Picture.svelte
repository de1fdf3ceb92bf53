<script lang="ts">
  import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
  import type { Layout } from '../../../diagrams/stage/layout/arrange.ts';
  import { detailOf } from '../../../diagrams/stage/layout/positions.ts';
  import Gestures from '../../../diagrams/stage/live/Gestures.svelte';
  import { CONTROL } from '../controls/controls.ts';
  import Rewind from '../guidance/Rewind.svelte';
  import { t } from '../messages.ts';
  import type { ConsoleMode } from '../modes/mode.ts';
  import MomentBanner from '../shell/MomentBanner.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

  /** The activity's picture under its headline. Gestures on it become commands. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly mode: ConsoleMode;
    /** The class sees this screen instead of a wall. */
    readonly isMirrored: boolean;
    readonly joinUrl: string;
  };
  let { clusterConsole, mode, isMirrored, joinUrl }: Props = $props();

  const { classroom, networkView, live } = $derived(clusterConsole);
  const names = $derived(isMirrored && !live.namesShown ? {} : clusterConsole.names);
  /** Names would hide a crowd of dots. */
  const labels = $derived(detailOf(clusterConsole.nodes.length) === 'dot' ? {} : names);
  const join = $derived({ code: formatRoomCode(classroom.code), url: joinUrl, isNewAddress: false });
</script>

{#snippet gestures(layout: Layout)}
  {#if live.pastView === null && networkView !== null}
    <Gestures
      {layout}
      {networkView}
      {names}
      selected={classroom.drawer.panel === 'node' || clusterConsole.isNodeTapped
        ? clusterConsole.selected
        : null}
      onselect={(node) => clusterConsole.tap(node)}
      oncommand={(command) => void clusterConsole.perform(CONTROL, command)}
    />
  {/if}
{/snippet}

<div class="picture">
  <div class="headline" class:large={isMirrored}><mode.Headline {clusterConsole} /></div>
  <section aria-label={t('picture')}>
    <mode.Picture {clusterConsole} {isMirrored} {join} {labels} {gestures} />
  </section>
  {#if classroom.lesson === null}<Rewind {clusterConsole} />{:else}<MomentBanner {clusterConsole} />{/if}
</div>

<style>
  .picture {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--space-1);
  }
  /* Room for a second line, so that the nodes do not move under a finger. */
  .headline {
    min-height: 3.9em;
  }
  .large {
    font-size: max(1rem, 1.6vw);
  }
  section {
    position: relative;
    container-type: size;
  }
</style>
