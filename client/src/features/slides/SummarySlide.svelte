<script lang="ts">
  import Card from './Card.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import Headline from './Headline.svelte';
  import ShareBars from './ShareBars.svelte';
  import { sharesOf } from './shares.ts';
  import TermCard from './TermCard.svelte';
  import { slideWords as words } from './words.ts';

  const { content }: { readonly content: ContentOf<'summary'> } = $props();

  const shares = $derived(sharesOf(content.prediction, content.apply));
</script>

<div class="summary">
  <Headline text={content.headline} height={3.8} />
  <Fitted><Card title={words.why}><p dir="auto">{content.explanation}</p></Card></Fitted>
  {#if content.term !== null}<TermCard term={content.term} />{/if}
  {#if shares.length > 0}<div class="shares"><ShareBars {shares} /></div>{/if}
</div>

<style>
  .summary {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.65em;
  }
  p {
    margin-block: auto;
    padding-bottom: 0.3em;
    font-size: 1.4em;
    line-height: 1.35;
  }
  .shares {
    padding: 0.1em 0.9em;
    font-size: 1.1em;
  }
</style>
