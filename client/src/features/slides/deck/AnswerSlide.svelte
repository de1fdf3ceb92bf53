<script lang="ts">
  import type { AnswerContent } from '#shared/teaching/slides/printed-content.ts';
  import Card from '../Card.svelte';
  import Fitted from '../../frame/Fitted.svelte';
  import Picture from '../Picture.svelte';
  import TermStrip from '../TermStrip.svelte';
  import { t } from '../messages.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';

  const { content }: { readonly content: AnswerContent } = $props();
</script>

<div>
  {#if content.scene === null}
    <Fitted>
      <Card title={t('why')}>
        <p class="why"><LessonText text={content.explanation} /></p>
      </Card>
    </Fitted>
  {:else}
    <Picture scene={content.scene} />
  {/if}
  {#if content.term !== null}<TermStrip term={content.term} />{/if}
  {#if content.answer !== null}
    <Fitted maxHeight="calc(3.2 * var(--unit))">
      <p class="answer">
        <b>
          {t('rightAnswer')}: <span><LessonText text={content.answer} inline /></span>
        </b>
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
</style>
