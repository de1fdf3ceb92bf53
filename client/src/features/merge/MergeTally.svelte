<script lang="ts">
  import { valueText } from '../../../../shared/describe/values.ts';
  import { shorten } from '../../../../shared/scene/values.ts';
  import type { MergeView } from '../../../../shared/wire/merge.ts';
  import { t } from './messages.ts';
  import { lossesLabel } from './merge-text.ts';

  /** The cost of a merge: a row for each item or value, and a column for each way to merge. */
  const { merge }: { readonly merge: Extract<MergeView, { phase: 'written' }> } = $props();

  const ROWS_MAX = 6;
  const { proposed } = $derived(merge);
  /** The class's column has what really happened, and the others a forecast. */
  const options = $derived(
    merge.options.map((option) =>
      option.by === 'class' ? { ...option, keep: merge.keep, loses: merge.loses } : option,
    ),
  );
  const removed = $derived(
    options.flatMap(({ loses }) => loses.filter(({ isRemoval }) => isRemoval).map(({ item }) => item)),
  );
  /** Of many rows, those on which the options disagree matter most. */
  const rows = $derived.by(() => {
    const opinions = ({ item }: (typeof merge.votes)[number]): number =>
      new Set(options.map(({ keep }) => keep.includes(item))).size;
    return merge.votes.length <= ROWS_MAX
      ? merge.votes
      : [...merge.votes].sort((a, b) => opinions(b) - opinions(a)).slice(0, ROWS_MAX - 1);
  });
</script>

<table>
  <thead>
    <tr>
      <td class="corner"></td>
      {#each options as { by } (by)}<th scope="col" class={by}
          >{t(`options.${by}`)}{by === 'class'
            ? `: ${t('proposed', { count: proposed, of: merge.students })}`
            : ''}</th
        >{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { item, votes } (item)}
      <tr>
        <th scope="row"
          ><bdi>{shorten(valueText(item))}</bdi>
          {#if removed.includes(item)}<em>{t('removed')}</em>{/if}</th
        >
        {#each options as { by, keep, loses } (by)}
          {@const isLoss = loses.some((stake) => stake.item === item)}
          {@const verdict = keep.includes(item) ? 'keep' : 'drop'}
          <td class={by}>
            <div>
              <b class={{ lost: isLoss }}>{t(`${verdict}`)}{isLoss ? ' ✕' : ''}</b>
              {#if by === 'class'}
                <i style:--share={votes / Math.max(1, proposed)}></i>
                <span class="tabular">{t('votes', { count: votes })}</span>
              {/if}
            </div>
          </td>
        {/each}
      </tr>
    {/each}
    {#if merge.votes.length > rows.length}
      <tr><td colspan={options.length + 1}>{t('more', { count: merge.votes.length - rows.length })}</td></tr>
    {/if}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">{t('losses')}</th>
      {#each options as { by, loses } (by)}
        <td class={[by, loses.length === 0 ? 'keep' : 'lost']}>{lossesLabel(loses)}</td>
      {/each}
    </tr>
  </tfoot>
</table>

<style>
  table {
    width: 100%;
    height: 100%;
    border-collapse: collapse;
    font-size: 1.15em;
    line-height: 1.15;
    table-layout: fixed;
  }
  th,
  td {
    padding: 0.2em 0.5em;
    text-align: start;
  }
  tbody tr {
    border-top: 0.06em solid var(--line);
  }
  tfoot {
    border-top: 0.12em solid var(--ink);
    font-weight: 700;
  }
  tfoot tr {
    height: 3.9em;
  }
  .corner {
    width: 21%;
  }
  .class {
    width: 37%;
    background: var(--accent-tint);
  }
  div {
    display: flex;
    align-items: center;
    gap: 0.4em;
    white-space: nowrap;
  }
  b,
  span {
    min-width: 3.7em;
  }
  span {
    min-width: 5.6em;
    text-align: end;
  }
  i {
    flex: 1;
    height: 0.7em;
    border-radius: 0.2em;
    background: linear-gradient(to right, var(--accent) calc(100% * var(--share)), var(--surface) 0);
  }
  .keep {
    color: var(--ok);
  }
  em {
    color: var(--ink-soft);
    font-weight: 500;
  }
  .lost {
    color: var(--fail);
  }
</style>
