<script lang="ts">
  import { formatRoomCode } from '#shared/classroom/room-code.ts';
  import { provideLinkControls } from '../../../diagrams/map/controls.ts';
  import type { GestureLayout } from '../../../diagrams/base/gesture-layout.ts';
  import { detailOf } from '../../../diagrams/stage/layout/positions.ts';
  import { t } from '../messages.ts';
  import type { ConsoleMode } from '../modes/mode.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import ClusterGestures from './ClusterGestures.svelte';
  import Headline from './Headline.svelte';
  import LookBack from './LookBack.svelte';

  /** The activity's picture under its headline. Gestures on it become commands. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly mode: ConsoleMode;
    readonly joinUrl: string;
  };
  let { clusterConsole, mode, joinUrl }: Props = $props();

  const { classroom, names } = $derived(clusterConsole);
  /** Names would hide a crowd of dots. */
  const labels = $derived(detailOf(clusterConsole.nodes.length) === 'dot' ? {} : names);
  const join = $derived({ code: formatRoomCode(classroom.code), url: joinUrl, isNewAddress: false });

  provideLinkControls(() => {
    const { links } = clusterConsole;
    return links.controls && { ...links.controls, onshow: () => links.countInPicture() };
  });
</script>

{#snippet gestures(layout: GestureLayout)}<ClusterGestures {clusterConsole} {layout} {names} />{/snippet}

<div class="picture v-stack gap-1">
  <div class="headline"><Headline {clusterConsole} {mode} /></div>
  <section aria-label={t('picture')}>
    <mode.Picture {clusterConsole} {join} {labels} {gestures} />
  </section>
  <LookBack {clusterConsole} />
</div>

<style>
  .picture {
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  /* Room for a second line, so that the nodes do not move under a finger. */
  .headline {
    min-height: 3.9em;
  }
  section {
    position: relative;
    container-type: size;
  }
</style>
