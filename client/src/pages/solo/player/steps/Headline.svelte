<script lang="ts">
  import { captionHeadline } from '#client/src/features/slides/caption-headline.ts';
  import { splitQuestion } from '#client/src/features/slides/sentences.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';

  /** The heading of a step. As on the wall, it stresses a caption's first sentence, or what a question asks. */
  type Props = { readonly text: string; readonly isQuestion?: boolean; readonly isGoal?: boolean };
  const { text, isQuestion = false, isGoal = false }: Props = $props();

  const parts = $derived.by(() => {
    if (isQuestion) {
      const { before, asked, after } = splitQuestion(text, { isGoal });
      return [before, asked, after].map((part, index) => ({ text: part, isStressed: index === 1 }));
    }
    const { text: headline, detail = '' } = captionHeadline(text);
    return [
      { text: `${headline} `, isStressed: true },
      { text: detail, isStressed: false },
    ];
  });
</script>

<LessonText {text} heading={{ level: 2, class: 'step-headline' }}>
  {#each parts as { text, isStressed }, i (i)}
    <span class={{ stressed: isStressed }}>
      <LessonText {text} inline />
    </span>
  {/each}
</LessonText>

<style>
  :global(h2.step-headline) {
    font-size: 1em;
    font-weight: 500;
    line-height: 1.3;
    letter-spacing: 0;
    text-wrap: pretty;
  }
  .stressed {
    display: block;
    margin-block: 0.1em;
    font-size: var(--headline);
    font-weight: 740;
    line-height: 1.2;
    letter-spacing: -0.015em;
  }
</style>
