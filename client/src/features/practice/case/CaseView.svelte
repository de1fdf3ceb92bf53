<script lang="ts">
  import type { Figure } from '#shared/practice/figure.ts';
  import type { Item, Question } from '#shared/practice/skill.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import Choice from './Choice.svelte';
  import type { Choices } from './choices.ts';
  import Clients from './figures/clients/Clients.svelte';
  import Copies from './figures/Copies.svelte';
  import Edits from './figures/Edits.svelte';
  import History from './figures/History.svelte';
  import Quorums from './figures/Quorums.svelte';
  import Rows from './figures/Rows.svelte';
  import Run from './figures/run/Run.svelte';
  import RunCluster from './figures/run/RunCluster.svelte';
  import Sides from './figures/Sides.svelte';
  import Value from './figures/Value.svelte';
  import { t } from './messages.ts';

  /** A case's rule, figure, question and choices. */
  type Props = {
    readonly question: Question;
    /** The question's figure, or an explanation's. */
    readonly figure: Figure;
    readonly items: readonly Item[];
    readonly choices: Choices;
  };
  const { question, figure, items, choices }: Props = $props();

  /** More tiles than this take two rows, so that each stays wide enough for a finger. */
  const TILES_PER_ROW_MAX = 6;

  const id = $props.id();
  const isAnswered = $derived(choices.key !== null);
  const columns = $derived(items.length > TILES_PER_ROW_MAX ? Math.ceil(items.length / 2) : items.length);
</script>

<p class={['rule callout tint-accent', { isLong: figure.kind === 'run' }]} tabindex="-1" data-start>
  <Sentence parts={question.rule} />
</p>
{#if figure.kind === 'quorums'}
  <Quorums {figure} />
{:else if figure.kind === 'copies'}
  <Copies {figure} />
{:else if figure.kind === 'history'}
  <History {figure} />
{:else if figure.kind === 'edits'}
  <Edits {figure} />
{:else if figure.kind === 'run'}
  <RunCluster {figure} />
{:else if figure.kind === 'clients'}
  <Clients {figure} />
{/if}
<div class="question v-stack contained" role="group" aria-labelledby="{id}-question">
  <div>
    {#if question.goal !== undefined}<p class="goal">{question.goal}</p>{/if}
    <h2 id="{id}-question">{question.text}</h2>
    {#if choices.ontap !== undefined}
      <!-- Both hints take up room all the time, so that the choices do not move. -->
      <p class="hints text-xs text-soft">
        <span class={{ hidden: isAnswered }}>{question.hint}</span>
        <span class={['text-accent', { hidden: !isAnswered }]}>{t('tapForReason')}</span>
      </p>
    {/if}
  </div>
  {#if figure.kind === 'sides'}
    <Sides {figure} {choices} />
  {:else if figure.kind === 'rows'}
    <Rows {figure} {choices} />
  {:else if figure.kind === 'run'}
    <Run {figure} {choices} none={question.none} />
  {:else if figure.kind === 'clients'}
    <Clients {figure} {choices} />
  {:else}
    <div class="tiles" style:--columns={columns}>
      {#each items as item (item)}
        {#if typeof item === 'number'}
          <Choice {choices} {item} layout="row"><b class="number">{item}</b></Choice>
        {:else}
          <Choice {choices} {item} layout="tile">
            <span class="value"><Value value={item} /></span>
          </Choice>
        {/if}
      {/each}
    </div>
  {/if}
  {#if
    question.none !== undefined &&
    figure.kind !== 'run' &&
    (choices.ontap ?? choices.annotation) !== undefined
  }
    <Choice {choices} item={null} layout="row">{question.none}</Choice>
  {/if}
</div>

<style>
  .rule {
    padding-block: 0.4rem;
    outline: none;
  }
  .isLong {
    font-size: 0.88em;
  }
  .question {
    --choice-box: 1.25rem;
    gap: 0.4rem;
  }
  .goal {
    margin-bottom: var(--space-1);
  }
  h2 {
    font-size: 1.13em;
    line-height: 1.2;
    text-wrap: pretty;
  }
  .hints {
    display: grid;
    margin-top: 0.1rem;
    line-height: 1.25;
  }
  .hints span {
    grid-area: 1 / 1;
  }
  .hidden {
    visibility: hidden;
  }
  .tiles {
    --row-gap: 0.1rem;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: var(--space-2) var(--space-1);
    margin-bottom: var(--space-1);
  }
  .number {
    font-size: 1.25em;
    text-align: center;
  }
  .value {
    --chip-padding: 0.25em;
    font-size: 0.93em;
  }
</style>
