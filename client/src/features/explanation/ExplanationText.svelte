<script lang="ts">
  import type { SlideExplanation } from '#shared/teaching/explanation.ts';
  import { hasSeveralLines } from '#shared/text/line-ends.ts';
  import type { TextScope } from '#shared/text/scope.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';

  /** A slide's explanation as plain text, which needs no script. It is as large as the text around it. */
  type Props = Pick<SlideExplanation, 'paragraphs'> &
    Partial<Pick<SlideExplanation, 'questions'>> & { readonly textScope?: TextScope | undefined };
  const { paragraphs, questions = [], textScope: scope }: Props = $props();
</script>

<div class="explanation">
  {#each paragraphs as paragraph, i (i)}
    <p><LessonText text={paragraph} {scope} /></p>
  {/each}
  {#each questions as { question, answer }, i (i)}
    <p>
      <LessonText text={answer} {scope}>
        <b><LessonText text={question} {scope} inline /></b>
        <LessonText text={answer} {scope} inline={!hasSeveralLines(answer)} />
      </LessonText>
    </p>
  {/each}
</div>

<style>
  .explanation {
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  p + p {
    margin-top: 0.6em;
  }
</style>
