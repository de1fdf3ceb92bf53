<script lang="ts">
  import { canvasHeadline, type CanvasHeadline } from '#shared/boards/canvas/headline.ts';
  import { positionOf } from '#shared/boards/canvas/picture.ts';
  import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
  import { isRevealed } from '#shared/round/phases.ts';
  import { watchBacklog } from '#client/src/diagrams/cluster/motion/backlog-watch.svelte.ts';
  import { findingMapOf } from '#client/src/diagrams/map/map-view.ts';
  import { headlineText } from '../../boards/canvas/headline-text.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import { isWallPreview } from '../../frame/preview.ts';
  import type { HeadlineText } from '../../round/headline.ts';
  import { clickerMoveOf } from '../../slides/clicker.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import CutResult from './CutResult.svelte';
  import { t } from './messages.ts';
  import type { PhaseProps } from './phase-props.ts';
  import PictureScreen from './PictureScreen.svelte';
  import PredictionResult from './prediction/PredictionResult.svelte';
  import { RevealPlayer } from './reveal-player.svelte.ts';
  import { SOUND_KEY, sounds } from '../round/sound/sounds.svelte.ts';
  import { whatIfPartsFor } from './what-if-parts.ts';
  import { concurrentStrokes } from './vector-clocks/concurrent-strokes.ts';
  import StrokeClock from './vector-clocks/StrokeClock.svelte';

  /** A round from the warm-up to the reveal. A click or a key skips the reveal's motion. */
  const { wall, canvas, join, taskHeadline = null }: PhaseProps = $props();

  const fact = $derived.by((): CanvasHeadline => {
    const { simulation, situation } = wall.live;
    return simulation === null || situation === null
      ? { kind: 'lobby' }
      : canvasHeadline(canvas, simulation, situation);
  });
  const reveal = new RevealPlayer(
    () => canvas,
    () => (fact.kind === 'disputed' ? fact.cells : 'strokes' in fact ? fact.strokes : 0),
  );
  const isLookingBack = $derived(wall.live.pastView !== null);
  const counted = $derived(isLookingBack ? null : reveal.moment.counted);
  const isAnswerShown = $derived(reveal.moment.isAnswerShown);
  /** What is new in the round with vector clocks, shown on the first cell that both sides have painted. */
  const rivals = $derived.by(() => {
    const { simulation } = wall.live;
    if (simulation === null || fact.kind !== 'promised-twice' || isLookingBack) return null;
    const hasClocks = canvasSetupOf(simulation.header)?.system === 'vector-clock';
    return hasClocks ? concurrentStrokes(simulation.world, canvas.picture) : null;
  });
  const backlog = watchBacklog(() => fact.kind === 'healed' && fact.state === 'done');
  /** The copies may agree before their pictures do. */
  const drawnFact = $derived(
    fact.kind === 'healed' && backlog.isDrawn ? { ...fact, state: 'running' as const } : fact,
  );
  const headline = $derived.by((): HeadlineText => {
    // A wall that is still replaying the partition would state a verdict that no longer holds.
    if (wall.live.catchingUp && isRevealed(canvas.phase))
      return { text: common('loading'), tone: 'info', detail: '' };
    if (rivals !== null) {
      const { row, column } = positionOf(rivals[0].cell, canvas.picture.size);
      return { ...headlineText(fact), detail: t('clocks.concurrent', { row: row + 1, column: column + 1 }) };
    }
    // In a task, green would say that the plan has worked.
    if (canvas.task !== undefined && fact.kind === 'no-harm')
      return taskHeadline ?? { ...headlineText(fact), tone: 'info' };
    if (counted === null) return taskHeadline ?? headlineText(drawnFact);
    if (counted === 0) return { text: t('suspense'), tone: 'info', detail: '' };
    const { text, tone } = headlineText(
      fact.kind === 'disputed'
        ? { ...fact, cells: counted }
        : 'strokes' in fact
          ? { ...fact, strokes: counted }
          : fact,
    );
    return { text, tone, detail: '' };
  });
  /** Null unless somebody has voted, and the votes can be shown beside the result. */
  const prediction = $derived.by(() => {
    const { question } = wall.classroom;
    const hasVotes = question?.counts?.at(-1)?.some((count) => count > 0) === true;
    const isGradable = question?.prediction?.whatIf === undefined;
    return canvas.isPredictionShown && isRevealed(canvas.phase) && hasVotes && isGradable && !isLookingBack
      ? question
      : null;
  });
  const whatIfParts = $derived(whatIfPartsFor(canvas));
  /** The result of the first time, in a round that is played again. */
  const earlier = $derived(
    canvas.whatIf?.id === 'again' && !isLookingBack ? canvas.whatIf.result?.before : undefined,
  );
  /** A result has no cables, and with three or more groups it matters which were cut. */
  const cutMap = $derived.by(() => {
    const map =
      'finding' in fact && prediction === null && earlier === undefined && !isLookingBack
        ? findingMapOf(fact.finding)
        : null;
    return map !== null && map.groups.length > 2 ? map : null;
  });

  $effect(() => {
    if (counted !== null && counted > 0) sounds.play('drop');
  });

  /** A click on the console does not skip the motion on the projector, so its preview plays on too. */
  const canSkip = !isWallPreview();

  function skip(event: MouseEvent | KeyboardEvent): void {
    const isForSound =
      'key' in event
        ? event.key.toLowerCase() === SOUND_KEY
        : event.target instanceof Element && event.target.closest('button') !== null;
    if (!canSkip || !reveal.isPlaying || isForSound) return;
    reveal.skip();
    // One press is one step: the clicker must not leave a result that the class has yet to see.
    if ('key' in event && clickerMoveOf(event) === 'next') event.preventDefault();
  }
</script>

<svelte:window onclick={skip} onkeydowncapture={skip} />

{#snippet clock(group: number)}
  {const nodes = $derived(wall.live.networkView?.groups[group]?.nodes ?? [])}
  {const stroke = $derived(rivals?.find(({ operation }) => nodes.includes(operation.node)))}
  {#if rivals !== null && stroke !== undefined}<StrokeClock {stroke} {rivals} />{/if}
{/snippet}

{#snippet aside()}
  {#if prediction !== null}<PredictionResult question={prediction} {isAnswerShown} />{/if}
  {#if earlier !== undefined && whatIfParts !== null}
    <Fitted>
      <whatIfParts.OutcomeCard id="again" when="before" outcome={earlier} />
    </Fitted>
  {/if}
  {#if cutMap !== null}<CutResult map={cutMap} />{/if}
{/snippet}

<PictureScreen
  {wall}
  {canvas}
  {join}
  {headline}
  {counted}
  note={rivals === null ? undefined : clock}
  aside={prediction !== null || earlier !== undefined || cutMap !== null ? aside : undefined}
/>
