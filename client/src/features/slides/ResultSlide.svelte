<script lang="ts">
  import Card from './Card.svelte';
  import ChoiceVotes from './ChoiceVotes.svelte';
  import type { ContentOf } from './content.ts';
  import Evidence from './Evidence.svelte';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Headline from './Headline.svelte';
  import Notice from './Notice.svelte';
  import Picture from './Picture.svelte';
  import TermCard from './TermCard.svelte';
  import { slideWords as words } from './words.ts';

  const { content }: { readonly content: ContentOf<'result'> } = $props();

  const { question, votes, evidence, goal } = $derived(content);
  /** The picture is of one run, so it is left out where the answer rests on several. */
  const scene = $derived(new Set(evidence.map(({ run }) => run)).size > 1 ? null : content.scene);
  const score = $derived.by(() => {
    const [first, second] = votes.filter(({ voters }) => voters > 0);
    if (first === undefined) return null;
    return second === undefined ? words.wereRight(first) : words.improved(first, second);
  });
</script>

<div class="result">
  <Headline text={content.headline} height={3.8} />
  <div class={['columns', { wide: scene !== null }]}>
    {#if scene === null}
      <Fitted>
        <div class={['reasons', { quoted: evidence.length > 0 }]}>
          {#if evidence.length > 0}<Card title={words.evidence}><Evidence lines={evidence} /></Card>{/if}
          <Card title={words.why}><p class="why" dir="auto">{content.explanation}</p></Card>
        </div>
      </Fitted>
    {:else}
      <div class="pictured">
        <Picture {scene} />
        {#if evidence.length > 0}
          <Fitted maxHeight="calc(8 * var(--unit))">
            <Card title={words.evidence}><Evidence lines={evidence} /></Card>
          </Fitted>
        {/if}
      </div>
    {/if}
    <Fitted>
      <div class="answers">
        <!-- The answer to a closing question makes no sense without it. -->
        {#if scene === null}<p class="asked" dir="auto">{question.text}</p>{/if}
        {#if question.kind !== 'goal'}
          <ChoiceVotes
            choices={question.choices}
            isNumbered={question.kind === 'choice'}
            counts={votes.map(({ counts }) => counts)}
            right={question.choices.map((_, index) => Number(index === content.rightChoice))}
          />
          {#if score !== null}<p class="score tabular">{score}</p>{/if}
        {:else if goal !== null}
          <div><GoalBar {goal} showsText={false} /></div>
        {/if}
      </div>
    </Fitted>
  </div>
  {#if content.changed > 0}<Notice text={words.changed(content.changed, content.clusters)} />{/if}
  {#if content.term !== null}<TermCard term={content.term} />{/if}
</div>

<style>
  .result {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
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
    font-size: 1.45em;
    line-height: 1.3;
  }
  .quoted .why {
    padding-bottom: 0;
    font-size: 1em;
  }
  .answers {
    display: flex;
    flex-direction: column;
    gap: 0.4em;
  }
  .answers > :global(ol) {
    flex: 1 0 auto;
  }
  .score {
    color: var(--ok);
    font-weight: 680;
    text-align: center;
    white-space: pre-line;
  }
  .asked {
    color: var(--ink-soft);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .columns {
      grid-template: minmax(0, 3fr) minmax(0, 2fr) / minmax(0, 1fr);
      gap: 0.5em;
    }
  }
</style>
