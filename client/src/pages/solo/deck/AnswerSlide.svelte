<script lang="ts">
  import type { AnswerContent } from '#shared/teaching/slides/printed-content.ts';
  import Card from '../../../features/slides/Card.svelte';
  import Fitted from '../../../features/frame/Fitted.svelte';
  import Picture from '../../../features/slides/Picture.svelte';
  import { t } from '../../../features/slides/messages.ts';

  const { content }: { readonly content: AnswerContent } = $props();

  /** Without a picture, the explanation takes the picture's place. */
  const hasReason = $derived(content.scene !== null && content.explanation !== '');
</script>

<div>
  {#if content.scene === null}
    <Fitted><Card title={t('why')}><p class="why" dir="auto">{content.explanation}</p></Card></Fitted>
  {:else}
    <Picture scene={content.scene} />
  {/if}
  {#if content.answer !== null || hasReason}
    <Fitted maxHeight="calc(5 * var(--unit))">
      <p class="answer">
        {#if content.answer !== null}<b>{t('rightAnswer')}: <bdi>{content.answer}</bdi></b>{/if}
        {#if hasReason}<span class="reason" dir="auto">{content.explanation}</span>{/if}
      </p>
    </Fitted>
  {/if}
</div>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
  }
  .why {
    font-size: var(--type-xl);
  }
  .answer {
    padding: 0.3em 0.9em;
    border-radius: 0.6em;
    background: var(--ok-tint);
  }
  .reason {
    display: block;
    font-size: var(--type-xs);
    line-height: 1.25;
  }
</style>
