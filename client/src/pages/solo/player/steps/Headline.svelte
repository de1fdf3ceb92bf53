<script lang="ts">
  import { captionHeadline } from '../../../../features/slides/caption-headline.ts';
  import { sentencesOf } from '../../../../features/slides/sentences.ts';

  /** The heading of a step. As on the wall, it stresses a caption's first sentence, or what a question asks. */
  const { text, isQuestion = false }: { readonly text: string; readonly isQuestion?: boolean } = $props();

  const ASKING = /[?？]\s*$/u;

  const parts = $derived.by(() => {
    const sentences = sentencesOf(text);
    if (isQuestion && sentences.some((sentence) => ASKING.test(sentence)))
      return sentences.map((sentence) => ({ text: sentence, isStressed: ASKING.test(sentence) }));
    const { text: headline, detail = '' } = captionHeadline(text);
    return [
      { text: `${headline} `, isStressed: true },
      { text: detail, isStressed: false },
    ];
  });
</script>

<h2 dir="auto">
  {#each parts as { text, isStressed }, i (i)}<span class={{ stressed: isStressed }}>{text}</span>{/each}
</h2>

<style>
  h2 {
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
