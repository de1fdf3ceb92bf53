<script lang="ts">
  import { OUTCOME_MARKS, outcomeOf } from '#shared/describe/outcome.ts';
  import { outcomeWords } from '#shared/describe/outcome-words.ts';
  import type { OperationRecord } from '#shared/sim/operation.ts';
  import { clockTime, duration } from '../../text/format.ts';
  import { answerText, operationText } from '../../text/operations.ts';
  import { replayWords as words } from './words.ts';

  /** Every operation so far, latest first, with the literal error of the real client where it failed. */
  type Props = { readonly operations: readonly OperationRecord[]; readonly node: string | null };
  let { operations, node }: Props = $props();

  /** Enough to read; a table of thousands would cost every frame. */
  const SHOWN = 200;
  const rows = $derived(
    (node === null ? operations : operations.filter((operation) => operation.node === node))
      .slice(-SHOWN)
      .reverse(),
  );
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label={node === null ? words.operations : words.ofNode(node)} tabindex="0">
  {#if rows.length === 0}
    <p>{words.noOperations}</p>
  {:else}
    <table class="data-table">
      <thead>
        <tr>
          <th>{words.columns.at}</th>
          <th>{words.columns.node}</th>
          <th>{words.columns.what}</th>
          <th>{words.columns.outcome}</th>
          <th>{words.columns.took}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as operation (operation.id)}
          {@const { kind } = outcomeOf(operation)}
          <tr>
            <td class="tabular">{clockTime(operation.invoked)}</td>
            <td>{operation.node}</td>
            <td>{operationText(operation)}</td>
            <td>
              <span class={['mark', OUTCOME_MARKS[kind]]} title={outcomeWords[kind].meaning}
                >{outcomeWords[kind].short}</span
              >
              {#if kind !== 'pending'}<span class={{ mono: operation.error !== null }}
                  >{answerText(operation)}</span
                >{/if}
            </td>
            <td class="tabular">
              {operation.returned === null ? '' : duration(operation.returned - operation.invoked)}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
  section {
    min-height: 0;
    overflow: auto;
    font-size: var(--text-s);
  }
  th {
    position: sticky;
    top: 0;
    background: var(--surface);
    color: var(--ink-soft);
    font-weight: 600;
    text-align: left;
  }
  th,
  td {
    overflow-wrap: anywhere;
  }
  th {
    overflow-wrap: normal;
  }
  td:first-child,
  td:nth-child(2),
  td:last-child {
    white-space: nowrap;
  }
  .mark {
    margin-right: 0.3rem;
    padding: 0.05rem 0.4rem;
    border-radius: var(--radius-s);
    font-weight: 700;
  }
  .ok {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .fail {
    background: var(--fail-tint);
    color: var(--fail);
  }
  .info {
    background: var(--info-tint);
    color: var(--info);
  }
  .open {
    background: var(--pending-tint);
    color: var(--pending);
  }
  .mono {
    font-size: var(--type-s);
  }
</style>
