<script lang="ts">
  import { canvasHeadline } from '../../../../../shared/canvas/headline.ts';
  import { roundOnStage } from '../../../../../shared/canvas/round.ts';
  import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
  import { detailOf } from '../../../diagrams/stage/layout/positions.ts';
  import Gestures from '../../../diagrams/stage/live/Gestures.svelte';
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import SituationStrip from '../../../diagrams/status/SituationStrip.svelte';
  import ComparisonBoard from '../../../features/canvas/ComparisonBoard.svelte';
  import PollView from '../../../features/slides/PollView.svelte';
  import Button from '../../../ui/Button.svelte';
  import { CONTROL } from '../controls/controls.ts';
  import Rewind from '../guidance/Rewind.svelte';
  import MomentBanner from '../shell/MomentBanner.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { t } from '../messages.ts';
  import MergeBoard from '../../../features/merge/MergeBoard.svelte';
  import { isSolo } from '../../../ui/site.ts';

  /** The cluster under its headline. Gestures on it become commands. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    /** The class sees this screen instead of a wall. */
    readonly isMirrored: boolean;
    readonly joinUrl: string;
  };
  let { clusterConsole, isMirrored, joinUrl }: Props = $props();

  const { classroom, networkView, live } = $derived(clusterConsole);
  const { pastView } = $derived(live);
  const simulation = $derived(pastView?.simulation ?? live.simulation);
  const situation = $derived(pastView?.situation ?? live.situation);
  const names = $derived(isMirrored && !live.namesShown ? {} : clusterConsole.names);
  /** Names would hide a crowd of dots. */
  const labels = $derived(detailOf(clusterConsole.nodes.length) === 'dot' ? {} : names);
  const { poll, merge, canvas } = $derived(classroom);
  const foreground = $derived(isMirrored || isSolo ? classroom.wallForeground(live) : 'cluster');
  const isComparing = $derived(classroom.wallForeground(live) === 'comparison');
  const headline = $derived(
    canvas === null || simulation === null || situation === null || pastView !== null || isComparing
      ? null
      : canvasHeadline(canvas, simulation, situation),
  );
  const join = $derived({ code: formatRoomCode(classroom.code), url: joinUrl, isNewAddress: false });
</script>

<div class="picture">
  <div class="headline" class:large={isMirrored}>
    {#if headline !== null}
      <div role="status" class={headline.tone}>
        <strong>{headline.text}</strong> <b translate="no">{headline.term}</b>
        {headline.detail}
      </div>
    {:else if situation !== null && !isComparing}
      <SituationStrip {situation} />
    {/if}
  </div>
  <section aria-label={t('picture')}>
    {#if foreground === 'poll' && poll !== null && isMirrored}
      <PollView {poll} {join} />
    {:else if foreground === 'merge' && merge !== null}
      <MergeBoard {merge} {join} />
    {:else if isComparing && canvas !== null}
      <ComparisonBoard comparison={canvas.comparison} isHidden={canvas.isHidden} />
    {:else if networkView === null || simulation === null}
      <p>{t('notReady')}</p>
    {:else}
      <!-- A rendering error must not take down the console of a running class. -->
      <svelte:boundary onerror={(error: unknown) => console.error(error)}>
        <div class="cluster">
          <LiveStage
            {simulation}
            trace={pastView === null ? live.trace : null}
            revision={situation}
            names={labels}
            round={roundOnStage(canvas, pastView !== null)}
          >
            {#snippet children(layout)}
              {#if pastView === null}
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
          </LiveStage>
        </div>
        {#snippet failed(_error: unknown, reset: () => void)}
          <p>
            {t('pictureFailed')}
            <Button size="s" onclick={reset}>{t('drawAgain')}</Button>
          </p>
        {/snippet}
      </svelte:boundary>
    {/if}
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
  strong {
    display: block;
    font-size: 1.4em;
  }
  .fail strong {
    color: var(--fail);
  }
  .large {
    font-size: max(1rem, 1.6vw);
  }
  section {
    position: relative;
    container-type: size;
  }
  .cluster {
    height: 100%;
    font-size: clamp(0.75rem, min(2cqw, 3.6cqh), 2rem);
  }
  p {
    padding: var(--space-4);
    color: var(--ink-faint);
  }
</style>
