<script lang="ts">
  import type { ClassOverview } from '#shared/wire/class-overview.ts';
  import type { Section } from '#client/src/features/story/step.ts';
  import { t as followUpText } from '#client/src/text/follow-up/messages.ts';
  import FollowUpButton from './FollowUpButton.svelte';
  import { t } from './messages.ts';
  import MissedQuestion from './MissedQuestion.svelte';

  /** The questions that most students got wrong. `sections` is empty until the story has loaded. */
  type Props = {
    readonly classId: string;
    /** Null once the class has ended. */
    readonly code: string | null;
    readonly results: ClassOverview;
    readonly sections: readonly Section[];
  };
  const { classId, code, results, sections }: Props = $props();

  const id = $props.id();
  const count = $derived(results.missed.length);
  const hasAnswers = $derived(results.scores.some(({ isGoal, answered }) => !isGoal && answered > 0));
</script>

<section class="card" aria-labelledby={id}>
  <h2 {id} class="text-l">{followUpText('title')}</h2>
  {#if count === 0 && results.unsafeDesigns === undefined}
    <p class="text-soft">{t(hasAnswers ? 'missed.none' : 'missed.noAnswers')}</p>
  {:else if count > 0}
    <p class="text-s text-soft">{t('missed.text', { count })}</p>
    <ol>
      {#each results.missed as missed (missed.question.number)}
        <MissedQuestion {classId} {code} {missed} {sections} />
      {/each}
    </ol>
  {/if}
  {#if results.unsafeDesigns !== undefined}
    {const { unsafe, designs, followUp } = $derived(results.unsafeDesigns)}
    {const title = $derived(followUpText('unsafe', { unsafe, designs }))}
    <p class="text-strong">{title}</p>
    {#if code !== null}<FollowUpButton {code} cue={followUp} {title} />{/if}
  {/if}
</section>

<style>
  p {
    margin-block: var(--space-1) var(--space-2);
  }
</style>
