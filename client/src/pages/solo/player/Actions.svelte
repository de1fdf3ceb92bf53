<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { tick, type Snippet } from 'svelte';
  import { hasMotion, hasSteps, isLoading } from '#client/src/features/slides/content.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { OtherPart } from './course-place.ts';
  import type { StepContext } from './step-context.ts';
  import Turn from './Turn.svelte';
  import { t } from './messages.ts';

  /** The one thing to do next: a card, a decision, reading on, or Next. Nothing here skips a turn, a question or a text. */
  type Props = StepContext & {
    /** What follows this lesson in homework. */
    readonly nextPart: OtherPart | null;
    readonly onfinish: () => void;
    /** On the cover, it takes the place of Back. */
    readonly children?: Snippet;
  };
  const { play, slide, reading, nextPart, onfinish, children }: Props = $props();

  /** The second half of a double tap must not press the button that has taken the first one's place. */
  const READING_MS = 400;

  const { awaited, turnId, voter } = $derived(play);
  const { content } = $derived(slide);
  let readOnPresses = $state(0);
  const situation = $derived(`${slide.index} ${turnId} ${readOnPresses}`);
  let armedFor = $state<string | null>(null);
  const isArmed = $derived(armedFor === situation);
  let area = $state<HTMLElement>();

  $effect(() => {
    const current = situation;
    const timer = setTimeout(() => (armedFor = current), READING_MS);
    void tick().then(() => {
      // The focused button is gone, and the keyboard would start again from the top of the page.
      if (document.hasFocus() && document.activeElement === document.body)
        area?.focus({ preventScroll: true });
    });
    return () => clearTimeout(timer);
  });

  type Action = { readonly label: string; readonly press?: (() => void) | undefined };

  const isAnswered = $derived(
    content.kind === 'question' &&
      content.question.answered > 0 &&
      voter.voting.mine !== null &&
      voter.voting.progress === null,
  );
  const isWaiting = $derived(play.isRunning || isLoading(content));
  /** A form that the player has filled in may add a line about it, which is not worth a tap. A list may hide a choice. */
  const isFormComplete = $derived(isAnswered && slide.exercise?.hasDetails === true);
  const offersReading = $derived(reading.hasUnreadText && !isWaiting && !isFormComplete && !slide.isReview);
  const isEnd = $derived(play.next === 'end');

  const onward = $derived.by((): Action => {
    const next = (label: string): Action => ({ label, press: () => play.move('next') });
    if (isEnd && nextPart !== null) return { label: t('nextPart'), press: nextPart.open };
    if (isEnd) return { label: t('finish'), press: onfinish };
    if (isWaiting) return { label: t('running') };
    if (slide.isReview) return next(t('next'));
    if (content.kind === 'lobby') return next(t('start'));
    if (content.kind === 'round') return next(t('reveal'));
    if (content.kind === 'question' && content.question.isOpen && content.question.kind !== 'goal') {
      const { progress } = voter.voting;
      if (progress === 'unsent' || progress === 'edited') return { label: t('finishAnswer') };
      const [choose, confirm] =
        slide.fork === undefined ? [t('choose'), t('confirm')] : [t('chooseOption'), t('playOption')];
      return isAnswered ? next(confirm) : { label: choose };
    }
    return next(content.kind === 'scene' && content.goal !== null ? t('endGoal') : t('next'));
  });
  const primary: Action = $derived(offersReading ? { label: t('readOn'), press: readOn } : onward);
  /** Decisions come and go during such a slide, and a picture that fills the screen should keep its size. */
  const hasDecisions = $derived(
    !slide.isReview && content.kind === 'scene' && content.deciding !== undefined,
  );

  const canPlayAgain = $derived.by(() => {
    if (slide.exercise === undefined) return hasMotion(content) && hasSteps(content);
    const { kind, results } = slide.exercise.display ?? {};
    return results != null && ('scene' in results || kind === 'worlds');
  });

  function readOn(): void {
    readOnPresses++;
    reading.readOn();
  }

  function press(): void {
    if (isArmed) primary.press?.();
  }

  function playAgain(): void {
    reading.isReleased = !reading.isHeldBack;
    play.move('play-again');
  }
</script>

<div
  bind:this={area}
  class={{
    turn: awaited !== null,
    roomy: hasDecisions && isWaiting && play.explanation === null,
    covering: reading.hasMoreBelow,
  }}
  role="group"
  aria-label={t('controls')}
  tabindex="-1"
  data-area="actions"
>
  {#if awaited !== null}
    {#key turnId}<Turn student={awaited} {isArmed} />{/key}
  {:else}
    <div class="steps">
      {#if slide.index > 0}
        <Button aria-disabled={!isArmed} onclick={() => isArmed && play.move('back')}>{t('back')}</Button>
      {:else}
        {@render children?.()}
      {/if}
      {#if isEnd && nextPart !== null}
        <Button aria-disabled={!isArmed} onclick={() => isArmed && onfinish()}>{t('finish')}</Button>
      {:else if canPlayAgain}
        <Button title={t('again')} onclick={playAgain}>
          <span class="again h-stack">
            <RotateCcw size={20} aria-hidden="true" /><span>{t('again')}</span>
          </span>
        </Button>
      {/if}
      <Button
        tone={offersReading || primary.press === undefined ? 'plain' : 'primary'}
        wide
        aria-disabled={primary.press === undefined || !isArmed}
        data-reads-on={offersReading || undefined}
        onclick={press}
      >
        {#snippet icon()}
          {#if offersReading}<ArrowDown size={20} aria-hidden="true" />{/if}
        {/snippet}
        {primary.label}
      </Button>
    </div>
  {/if}
</div>

<style>
  [data-area] {
    position: relative;
    z-index: 20;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: end;
    padding: var(--space-2) var(--side) calc(var(--space-2) + env(safe-area-inset-bottom));
    background: var(--ground);
    outline: none;
  }
  /* The text fades under the buttons, which shows that it continues. */
  .covering::before {
    content: '';
    position: absolute;
    inset: auto 0 100%;
    height: 2em;
    background: linear-gradient(transparent, var(--ground));
    pointer-events: none;
  }
  .roomy {
    min-height: 10.5em;
  }
  .turn {
    align-content: stretch;
    border-radius: var(--radius-l) var(--radius-l) 0 0;
    background: var(--accent-tint);
  }
  .steps {
    display: flex;
    gap: var(--space-2);
  }
  .steps > :global(:not(:last-child)) {
    flex: none;
    padding-inline: var(--space-3);
  }
  .steps > :global(.button.button[data-reads-on]) {
    border-color: var(--accent);
    background: var(--accent-tint);
    color: var(--accent);
  }
  @media (max-width: 48rem) {
    /* The icon alone, but still named for a screen reader. */
    .again span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @media (orientation: landscape) and (min-width: 34rem) and (min-height: 26rem) {
    [data-area] {
      height: calc(var(--target) + 2 * var(--gap));
      min-height: 0;
      padding: var(--gap) var(--wide-side);
    }
    .covering::before {
      display: none;
    }
    .steps > :global(:last-child) {
      max-width: var(--text-column);
      margin-inline-start: auto;
    }
    /* A turn grows upwards into the column of text, which is still empty, and leaves the picture its size. */
    .turn {
      background: none;
    }
    .turn > :global(section) {
      position: absolute;
      inset: auto var(--wide-side) var(--gap) auto;
      width: var(--text-column);
      max-height: calc(100dvh - 5rem);
      padding: var(--gap);
      overflow-y: auto;
      border-radius: var(--radius-l);
      background: var(--accent-tint);
    }
  }
</style>
