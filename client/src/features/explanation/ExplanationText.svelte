<script lang="ts">
  import type { SlideExplanation } from '#shared/teaching/explanation.ts';

  /** A slide's explanation as plain text, which needs no script. It is as large as the text around it. */
  type Props = Pick<SlideExplanation, 'paragraphs'> &
    Partial<Pick<SlideExplanation, 'questions'>> & { readonly lang: string | undefined };
  const { paragraphs, questions = [], lang }: Props = $props();
</script>

<div class="explanation" {lang}>
  {#each paragraphs as paragraph, i (i)}<p dir="auto">{paragraph}</p>{/each}
  {#each questions as { question, answer }, i (i)}<p dir="auto"><b>{question}</b> {answer}</p>{/each}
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
