<script lang="ts">
  import type { Snippet } from 'svelte';
  import { captionHeadline } from '../../../../features/slides/caption-headline.ts';
  import { t } from '../../../../features/slides/messages.ts';
  import { narrate } from '../../../../ui/narration.ts';

  /** The heading of a step, which screen readers announce. `given`: the fact that a question needs. */
  type Props = {
    readonly text: string;
    /** A question stays whole. Any other text is split into a headline and a sentence, as on the wall. */
    readonly isQuestion?: boolean;
    readonly given?: string | null;
    readonly children?: Snippet;
  };
  const { text, isQuestion = false, given = null, children }: Props = $props();

  const { text: headline, detail = '' } = $derived(isQuestion ? { text } : captionHeadline(text));
</script>

<div data-area="lead" {@attach narrate}>
  <h2 dir="auto">
    {headline}
    {#if detail !== ''}<span class="text-soft">{detail}</span>{/if}
  </h2>
  {#if given !== null}<p class="given text-accent"><b>{t('given')}</b> <bdi>{given}</bdi></p>{/if}
  {@render children?.()}
</div>

<style>
  span {
    display: block;
    margin-top: 0.15em;
    font-size: var(--type-s);
    font-weight: 500;
    letter-spacing: 0;
  }
</style>
