<script lang="ts">
  import type { MergeBoard, PairView } from '#shared/wire/cell-merge.ts';
  import MarkIcon from '#client/src/diagrams/canvas/MarkIcon.svelte';
  import { rivalName } from '../../../boards/canvas/merge/rival-name.ts';
  import { formatList } from '#shared/text/lists.ts';
  import type { MessagePart } from '#shared/text/message-types.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';

  /** How the pairs stand, and what a few of them decided. */
  const { board }: { readonly board: MergeBoard } = $props();

  const STATES = ['open', 'settled', 'conflicting'] as const;
  const MARKS = { conflict: 'conflicting', settled: 'kept' } as const;

  const unpaired = $derived(board.cellsLeft - board.pairs.open - board.pairs.conflicting);

  function exampleText({ rivals, agreement, kept }: PairView): MessagePart[] {
    if (agreement === null) return t.parts('example.choosing', { names: formatList(rivals.map(rivalName)) });
    const choosers = rivals.filter(({ hasChosen }) => hasChosen);
    const names = formatList(choosers.map(rivalName));
    if (agreement === 'all-mine' || agreement === 'all-yours')
      return t.parts(`example.${agreement}`, { names, count: choosers.length });
    const keeper = rivals.find(({ value }) => value === kept);
    return keeper === undefined || agreement === 'mixed'
      ? t.parts('example.mixed', { names })
      : t.parts(`example.${agreement}`, { names, keeper: rivalName(keeper) });
  }
</script>

{#if STATES.every((state) => board.pairs[state] === 0)}
  <p>{t('pairs.none')}</p>
{:else}
  <div class="tally">
    {#each STATES as state (state)}
      {const count = $derived(board.pairs[state])}
      <p class={[state, { zero: count === 0 }]}>
        <b class="tabular">{count}</b>
        {t(`pairs.${state}`, { count })}
      </p>
    {/each}
  </div>
  {#if unpaired > 0}<p>{t('pairs.rest', { count: unpaired })}</p>{/if}
  <ul>
    {#each board.examples as pair (pair.cell)}
      {const kind = $derived(
        pair.stage === 'conflict' || pair.stage === 'settled' ? MARKS[pair.stage] : 'waiting',
      )}
      <li class={kind}>
        <MarkIcon {kind} /><span><Sentence parts={exampleText(pair)} /></span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  .tally p {
    display: flex;
    align-items: baseline;
    gap: 0.5em;
    font-size: var(--type-m);
    font-weight: 700;
  }
  .tally b {
    flex: none;
    min-width: 2ch;
    font-size: var(--type-3xl);
    font-weight: 850;
    text-align: end;
  }
  .settled {
    color: var(--ok);
  }
  .tally .conflicting {
    color: var(--fail);
  }
  .tally .zero {
    color: var(--ink-faint);
  }
  ul {
    display: grid;
    gap: 0.35em;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.45em;
    padding: 0.35em 0.5em;
    border-radius: 0.35em;
    background: var(--sunken);
    animation: appear var(--gentle) ease-out;
  }
  li > :global(svg) {
    font-size: var(--type-l);
  }
  li.kept {
    background: var(--ok-tint);
  }
  li.kept > :global(svg) {
    color: var(--ok);
  }
  li.conflicting {
    background: var(--fail-tint);
  }
  li.conflicting > :global(svg) {
    color: var(--fail);
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
