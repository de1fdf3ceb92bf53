<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Card from './Card.svelte';
  import ClassAnswers from './ClassAnswers.svelte';
  import type { ContentOf } from './content.ts';
  import { resultSceneOf } from './display.ts';
  import Evidence from './Evidence.svelte';
  import Fitted from '../frame/Fitted.svelte';
  import Notice from './Notice.svelte';
  import Picture from './Picture.svelte';
  import TermStrip from './TermStrip.svelte';
  import { t } from './messages.ts';

  /** A whole result on one slide, for lessons that do not reveal it in beats. */
  const { content }: { readonly content: ContentOf<'result'> } = $props();

  const { evidence } = $derived(content);
  const scene = $derived(resultSceneOf(content));
</script>

<div class="result">
  <div class={['columns', { wide: scene !== null }]}>
    {#if scene === null}
      <Fitted>
        <div class={['reasons', { quoted: evidence.length > 0 }]}>
          {#if evidence.length > 0}
            <Card title={t('evidence')}><Evidence lines={evidence} /></Card>
          {/if}
          {#if content.explanation !== ''}
            <Card title={t('why')}>
              <p class="why"><LessonText text={content.explanation} /></p>
            </Card>
          {/if}
        </div>
      </Fitted>
    {:else}
      <div class="pictured">
        <Picture {scene} />
        {#if evidence.length > 0}
          <Fitted maxHeight="calc(10 * var(--unit))">
            <Card title={t('evidence')}><Evidence lines={evidence} /></Card>
          </Fitted>
        {/if}
      </div>
    {/if}
    <Fitted>
      <!-- The answer to a closing question makes no sense without it. -->
      <ClassAnswers {content} showsQuestion={scene === null} />
    </Fitted>
  </div>
  {#if content.term !== null}<TermStrip term={content.term} />{/if}
  {#if content.changed > 0}
    <Notice text={t('changed', { count: content.changed, of: content.clusters })} />
  {/if}
</div>

<style>
  .result {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.55em;
  }
  .columns {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr);
    gap: 1em;
  }
  .wide {
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  }
  .pictured {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
  }
  .reasons {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4em;
  }
  .why {
    margin-block: auto;
    padding-bottom: 0.6em;
    font-size: var(--type-xl);
    line-height: 1.3;
  }
  .quoted .why {
    padding-bottom: 0;
    font-size: 1em;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .columns {
      grid-template: minmax(0, 3fr) minmax(0, 2fr) / minmax(0, 1fr);
      gap: 0.5em;
    }
  }
</style>
