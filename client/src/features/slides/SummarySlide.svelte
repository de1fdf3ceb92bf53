<script lang="ts">
  import VoteChart from '../../ui/VoteChart.svelte';
  import Card from './Card.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import Headline from './Headline.svelte';
  import Picture from './Picture.svelte';
  import { sharesOf } from './shares.ts';
  import TermCard from './TermCard.svelte';
  import { t } from './messages.ts';

  const { content }: { readonly content: ContentOf<'summary'> } = $props();

  // During an upgrade, the class can belong to an older server, which sends neither `takeaway` nor `scene`.
  const { takeaway = null, scene = null, term } = $derived(content);
  const shares = $derived(sharesOf(content.prediction, content.apply));
</script>

<div class={['summary', { pictured: scene !== null, short: takeaway !== null && scene === null }]}>
  {#if takeaway === null}
    <Headline text={content.headline} height={3.8} />
    <Fitted><Card title={t('why')}><p class="why" dir="auto">{content.explanation}</p></Card></Fitted>
  {:else if scene === null}
    <Fitted><h2 dir="auto" data-caption>{takeaway}</h2></Fitted>
  {:else}
    <Headline text={takeaway} height={3.8} />
    <Picture {scene} />
  {/if}
  <div class="foot">
    {#if term !== null}<TermCard {term} isNameOnly={scene !== null} />{/if}
    {#if shares.choices.length > 0}<div class="shares">
        <VoteChart {...shares} layout={scene === null ? 'rows' : 'strip'} />
      </div>{/if}
  </div>
</div>

<style>
  .summary {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.5em;
  }
  .short {
    grid-template-rows: minmax(0, 1fr);
  }
  h2 {
    align-self: center;
    padding: 0.1em 0.3em;
    font-size: var(--type-4xl);
    font-weight: 780;
    letter-spacing: -0.03em;
    line-height: 1.12;
  }
  .why {
    margin-block: auto;
    padding-bottom: 0.3em;
    font-size: var(--type-xl);
    line-height: 1.35;
  }
  .foot {
    display: grid;
    gap: 0.65em;
  }
  .pictured .foot {
    display: flex;
    align-items: center;
  }
  .shares {
    flex: 1;
    padding: 0.1em 0.9em;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    h2 {
      font-size: var(--type-3xl);
    }
    .pictured .foot {
      display: grid;
      gap: 0.3em;
    }
    .shares {
      padding-inline: 0;
    }
  }
</style>
