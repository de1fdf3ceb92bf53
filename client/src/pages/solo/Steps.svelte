<script lang="ts">
  import PlayAgainButton from '../console/presenter/PlayAgainButton.svelte';
  import StepButtons from '../console/presenter/StepButtons.svelte';
  import type { LessonProps } from '../console/presenter/props.ts';
  import Button from '../../ui/Button.svelte';
  import type { HomeworkHooks } from './homework-hooks.ts';
  import type { PhoneTask } from './pane-host.ts';
  import { soloWords } from './words.ts';

  /** Back and Next. When the lesson waits for a phone, it points there; homework cannot skip a turn or a question. */
  type Props = LessonProps & {
    readonly homework: HomeworkHooks | null;
    readonly task: PhoneTask | null;
    /** Brings the phone into view; null if it is. */
    readonly onphone: (() => void) | null;
  };
  let { classroom, slide, notes, homework, task, onphone }: Props = $props();

  const t = soloWords.steps;
  const { lessonControls: controls } = $derived(classroom);
  const due = $derived(slide.isReview ? null : task);

  /** The phones may not have reported yet what the slide already shows. */
  const isUnanswered = $derived(notes.next.does === 'slide' && notes.next.closesSparseVote);
  const primary = $derived.by((): { label: string; press: (() => void) | null } => {
    if (due !== null && onphone !== null) return { label: t.open[due], press: onphone };
    if (due === 'turn' || controls.nextAction === 'skip-cards') return { label: t.hint.turn, press: null };
    if (due === 'vote' || isUnanswered) return { label: t.hint.vote, press: null };
    if (controls.nextAction === 'wait') return { label: t.running, press: null };
    if (controls.nextAction !== 'end')
      return { label: due === 'goal' ? t.endGoal : t.next, press: () => controls.next() };
    return { label: t.finish, press: () => controls.canGoNext && homework?.onleave() };
  });
</script>

{#if homework === null && (due === null || onphone === null)}
  {#if due !== null}<p class="hint" role="status">{t.hint[due]}</p>{/if}
  <section><StepButtons {classroom} {slide} {notes} variant="bar" /></section>
{:else}
  <div role="group" aria-label={t.label}>
    <Button
      aria-disabled={slide.index <= 1 || controls.isBusy}
      onclick={() => slide.index > 1 && controls.back()}
    >
      {t.back}
    </Button>
    <PlayAgainButton {controls} />
    <Button
      tone={primary.press === null ? 'plain' : 'primary'}
      wide
      aria-disabled={primary.press === null || controls.isBusy}
      onclick={() => primary.press?.()}
    >
      {primary.label}
    </Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    gap: var(--space-2);
  }
  div > :global(:last-child) {
    flex: 0 1 26rem;
    min-width: 0;
    margin-inline-start: auto;
  }
  div > :global(:not(:last-child)) {
    flex: none;
  }
  section :global(.steps.bar .next) {
    flex: 0 1 26rem;
    min-width: 0;
  }
  @media (max-width: 64rem) {
    section :global(.steps.bar .next) {
      flex: 1 1 7rem;
    }
  }
  section :global(.next .button.button) {
    font-size: var(--text-m);
  }
  .hint {
    margin-bottom: var(--space-2);
    padding: var(--space-1) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--info-tint);
    font-weight: 650;
    text-align: end;
  }
</style>
