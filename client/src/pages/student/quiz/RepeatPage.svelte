<script lang="ts">
  import { wordRepeat } from '#client/src/features/boards/repeated-question.ts';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import QuestionCard from '../question/QuestionCard.svelte';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import { t } from './messages.ts';

  /** An earlier question that the teacher asks again, with its picture. */
  const { student }: { readonly student: StudentState } = $props();

  const { voting } = $derived(student);
  const repeat = $derived(voting.question?.quiz?.repeat ?? null);
  const scene = $derived(repeat?.scene ?? null);
</script>

{#if voting.question !== null && repeat !== null}
  {const question = $derived(wordRepeat(voting.question, repeat))}
  <main class="v-stack contained">
    <h1 class="text-s text-soft">{t('repeat')}</h1>
    <QuestionCard {question} {voting} hasPicture={scene !== null}>
      {#snippet premise()}
        {#if question.given !== ''}
          <p class="text-s"><LessonText text={question.given} scope={repeat.textScope} /></p>
        {/if}
      {/snippet}
    </QuestionCard>
    <!-- The wall has it too, so it comes after the choices and cannot push them off the screen. -->
    {#if scene !== null}
      <div class="picture"><Picture {scene} /></div>
    {/if}
  </main>
{/if}

<style>
  main {
    max-width: 34rem;
    margin-inline: auto;
    padding: var(--space-3);
  }
  .picture {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 14rem;
    font-size: var(--text-s);
    overflow-wrap: normal;
  }
</style>
