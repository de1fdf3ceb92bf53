<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import Card from './Card.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';
  import { sharesOf } from './shares.ts';
  import TermStrip from './TermStrip.svelte';
  import { t } from './messages.ts';

  /** A summary that has no picture, or none yet: the explanation or the term, and how many were right. */
  const { content }: { readonly content: ContentOf<'summary'> } = $props();

  const { takeaway, term } = $derived(content);
  const shares = $derived(sharesOf(content.prediction, content.apply));
</script>

<div class="summary">
  <Fitted>
    {#if takeaway === null && content.explanation !== ''}
      <Card title={t('why')}>
        <p><LessonText text={content.explanation} /></p>
      </Card>
    {:else if takeaway !== null && term !== null}
      <p class="term">
        <LessonText text={term.definition}>
          <dfn class="text-accent"><LessonText text={term.name} inline /></dfn>
          <LessonText text={term.definition} inline />
        </LessonText>
      </p>
    {/if}
  </Fitted>
  {#if takeaway === null && term !== null}<TermStrip {term} />{/if}
  {#if shares.choices.length > 0}<VoteChart {...shares} />{/if}
</div>

<style>
  .summary {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.65em;
  }
  p {
    margin-block: auto;
    padding-bottom: 0.3em;
    font-size: var(--type-xl);
    line-height: 1.35;
  }
  .term {
    padding-inline: 1em;
    font-size: var(--type-2xl);
    text-align: center;
    text-wrap: balance;
  }
  dfn {
    display: block;
    font-size: var(--type-xl);
    font-style: normal;
    font-weight: 780;
  }
</style>
