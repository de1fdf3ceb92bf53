<script lang="ts">
  import type { ExerciseView } from '#shared/teaching/slide.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import ExerciseWall from '../../../../features/slides/exercises/ExerciseWall.svelte';
  import Picture from '../../../../features/slides/Picture.svelte';
  import ExerciseForm from '../../../student/exercise/ExerciseForm.svelte';
  import type { StudentState } from '../../../student/state/student-state.svelte.ts';
  import Lead from './Lead.svelte';

  /** The player's own answer and outcome. Further reveals, and Back, show what a wall would. */
  type Props = {
    readonly student: StudentState;
    readonly content: ContentOf<'question' | 'scene'>;
    readonly exercise: ExerciseView;
    readonly isReview: boolean;
  };
  const { student, content, exercise, isReview }: Props = $props();

  const own = $derived(student.lesson.activity?.exercise);
</script>

{#if content.kind === 'scene'}
  <Lead text={content.caption} />
{:else}
  <Lead text={content.question.text} given={content.given} isQuestion />
{/if}
{#if isReview || exercise.show !== null}
  <div data-area="picture">
    {#if content.scene === null}<ExerciseWall display={exercise.display} />{:else}<Picture
        scene={content.scene}
      />{/if}
  </div>
{:else if own !== undefined}
  <!-- An exercise with details draws the player's own case, and the wall's picture is only an example. -->
  {#if content.scene !== null && !exercise.hasDetails}
    <div data-area="picture"><Picture scene={content.scene} /></div>
  {/if}
  <div data-area="detail"><ExerciseForm exercise={own} voting={student.voting} /></div>
{/if}
