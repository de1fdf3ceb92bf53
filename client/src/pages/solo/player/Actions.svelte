<script lang="ts">
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { tick } from 'svelte';
  import type { Slide } from '#shared/teaching/slide.ts';
  import { hasMotion, isLoading } from '../../../features/slides/content.ts';
  import Button from '../../../ui/Button.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import type { Playthrough } from './playthrough.svelte.ts';
  import Turn from './Turn.svelte';
  import { t } from './messages.ts';

  /** The one thing to do next: a card, a decision, or Next. Nothing here skips a turn, a question or a debrief. */
  type Props = {
    readonly play: Playthrough;
    readonly slide: Slide;
    /** Null outside homework. */
    readonly onfinish: (() => void) | null;
  };
  const { play, slide, onfinish }: Props = $props();

  /** The second half of a double tap must not press the button that has taken the first one's place. */
  const READING_MS = 400;

  const { awaited, turnId, voter } = $derived(play);
  const { content } = $derived(slide);
  const situation = $derived(`${slide.index} ${turnId}`);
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

  const primary = $derived.by((): { label: string; press: (() => void) | null } => {
    const next = (label: string): typeof primary => ({ label, press: () => play.move('next') });
    if (play.next === 'end') return { label: t('finish'), press: onfinish };
    if (play.next !== 'slide' || isLoading(content)) return { label: t('running'), press: null };
    if (slide.isReview) return next(t('next'));
    if (content.kind === 'lobby') return next(t('start'));
    if (content.kind === 'round') return next(t('reveal'));
    if (content.kind === 'question' && content.question.isOpen && content.question.kind !== 'goal') {
      const { progress } = voter.voting;
      if (progress === 'unsent' || progress === 'edited') return { label: t('finishAnswer'), press: null };
      const isAnswered = content.question.answered > 0 && voter.voting.mine !== null;
      const [choose, confirm] =
        slide.fork === undefined ? [t('choose'), t('confirm')] : [t('chooseOption'), t('playOption')];
      return isAnswered && progress === null ? next(confirm) : { label: choose, press: null };
    }
    return next(content.kind === 'scene' && content.goal !== null ? t('endGoal') : t('next'));
  });
  /** Decisions come and go during such a slide, and the picture should keep its size. */
  const hasDecisions = $derived(
    !slide.isReview &&
      (content.kind === 'round' || (content.kind === 'scene' && content.deciding !== undefined)),
  );
</script>

<div
  bind:this={area}
  class={{ turn: awaited !== null, roomy: hasDecisions && play.next !== 'slide' }}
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
      {/if}
      {#if hasMotion(content)}
        <Button aria-label={t('again')} title={t('again')} onclick={() => play.move('play-again')}>
          {#snippet icon()}<RotateCcw size={20} aria-hidden="true" />{/snippet}
        </Button>
      {/if}
      {#if play.next === 'end' && onfinish === null}
        <Button tone="primary" wide href={pathOf({ name: 'lessons' })}>{t('moreLessons')}</Button>
      {:else}
        <Button
          tone={primary.press === null ? 'plain' : 'primary'}
          wide
          aria-disabled={primary.press === null || !isArmed}
          onclick={() => isArmed && primary.press?.()}
        >
          {primary.label}
        </Button>
      {/if}
    </div>
  {/if}
</div>

<style>
  [data-area] {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: end;
    background: var(--ground);
    outline: none;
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
</style>
