<script lang="ts">
  import type { Journey } from '#shared/analysis/journey/model.ts';
  import { recordingText } from '#shared/recording/recording-text.ts';
  import type { RequestChoice } from '#shared/story/list-round.ts';
  import type { RoundScope } from '#shared/story/round-scope.ts';
  import { followRequest } from '../../../features/analysis/recall.ts';
  import { clickerMoveOf } from '../../../features/slides/clicker.ts';
  import Frame from '../../../features/slides/Frame.svelte';
  import { frameOf } from '../../../features/slow-motion/frame.ts';
  import JourneySteps from '../../../features/slow-motion/JourneySteps.svelte';
  import { t as slowMotionText } from '../../../features/slow-motion/messages.ts';
  import SlowMotionStage from '../../../features/slow-motion/SlowMotionStage.svelte';
  import Button from '../../../ui/Button.svelte';
  import { t } from '../messages.ts';
  import type { ReplayRun } from '../run/replay-run.svelte.ts';

  /** One request of a recording, step by step. It takes the place of the stage and the timeline. */
  type Props = {
    readonly run: ReplayRun;
    readonly scope: RoundScope;
    readonly choice: RequestChoice;
    readonly isWide: boolean;
    readonly onclose: () => void;
  };
  const { run, scope, choice, isWide, onclose }: Props = $props();

  let found = $state.raw<Journey | null | 'failed' | 'loading'>('loading');
  let step = $state(0);

  const journey = $derived(typeof found === 'string' ? null : found);
  const isLast = $derived(step >= (journey?.steps.length ?? 0) - 1);

  $effect(() => {
    const work = new AbortController();
    void followRequest({ text: recordingText(run.recording), scope, choice }, work.signal).then(
      (answer) => (found = answer),
    );
    return () => work.abort();
  });

  function next(): void {
    if (isLast) onclose();
    else step++;
  }

  function onkeydown(event: KeyboardEvent): void {
    const move = event.key === ' ' || !isWide || journey === null ? undefined : clickerMoveOf(event);
    if (event.key === 'Escape') onclose();
    else if (move === 'next') next();
    else if (move === 'back') step = Math.max(0, step - 1);
    else return;
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

<main class={{ isWide }} data-step="slow-motion">
  {#if journey === null}
    <p class="centered text-l" role="status">
      {t(
        found === 'loading' ? 'slowMotion.loading' : found === null ? 'slowMotion.none' : 'slowMotion.failed',
      )}
    </p>
  {:else if isWide}
    {@const shown = { journey, step, isPlaying: false }}
    <Frame {...frameOf(shown, run.view?.simulation ?? null)} statusLabel={slowMotionText('title')}>
      <SlowMotionStage {shown} onstep={(chosen) => (step = chosen)} />
    </Frame>
  {:else}
    <h2 class="unseen">{slowMotionText('title')}</h2>
    <JourneySteps {journey} reader={null} ondone={onclose} />
  {/if}
</main>
<footer class="h-stack">
  <Button onclick={onclose}>{t('close')}</Button>
  {#if isWide && journey !== null}
    <span></span>
    <Button disabled={step === 0} onclick={() => step--}>{slowMotionText('back')}</Button>
    <Button tone="primary" onclick={next}>{slowMotionText(isLast ? 'done' : 'next')}</Button>
  {/if}
</footer>

<style>
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    align-items: start;
    padding: var(--space-3);
    overflow-y: auto;
    background: var(--surface);
  }
  .isWide {
    align-items: stretch;
    padding: 0;
    background: none;
  }
  p {
    align-self: center;
  }
  footer {
    padding: var(--space-2) var(--space-4) max(var(--space-2), env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  span {
    flex: 1;
  }
</style>
