<script lang="ts">
  import ClassAnswers from './ClassAnswers.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';
  import Notice from './Notice.svelte';
  import { t } from './messages.ts';

  /** The first beat of a result: how the class voted. */
  const { content }: { readonly content: ContentOf<'result'> } = $props();
</script>

<div class="votes">
  <div class="large">
    <Fitted><ClassAnswers {content} showsQuestion /></Fitted>
  </div>
  {#if content.changed > 0}
    <Notice text={t('changed', { count: content.changed, of: content.clusters })} />
  {/if}
</div>

<style>
  .votes {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.5em;
    padding-block: 0.3em 0.5em;
  }
  .large {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    font-size: var(--type-l);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .large {
      font-size: var(--type-l);
    }
  }
</style>
