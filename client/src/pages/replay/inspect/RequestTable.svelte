<script lang="ts">
  import { isCorrectRefusal, OUTCOME_MARKS, outcomeOf } from '#shared/describe/outcome.ts';
  import { outcomeMeaning, outcomeName } from '#shared/describe/outcomes/outcome-text.ts';
  import type { World } from '#shared/engine/api.ts';
  import { clockTime, duration } from '#client/src/text/format.ts';
  import { answerText, operationText } from '#client/src/text/operations.ts';
  import { t } from './messages.ts';

  /** Every request so far, latest first, with the literal error of the real client where it failed. */
  type Props = {
    readonly view: { readonly simulation: { readonly world: Pick<World, 'operations'> } };
    readonly node: string | null;
    readonly onfollow?: ((request: string) => void) | undefined;
  };
  const { view, node, onfollow }: Props = $props();

  /** Enough to read; a table of thousands would cost every frame. */
  const SHOWN = 200;
  // The simulation changes its records in place.
  const rows = $derived(
    view.simulation.world.operations
      .filter((operation) => operation.node === (node ?? operation.node))
      .slice(-SHOWN)
      .map((operation) => ({ ...operation }))
      .reverse(),
  );
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label={node === null ? t('requests') : t('requestsOf', { node })} tabindex="0">
  {#if rows.length === 0}
    <p>{t('noRequests')}</p>
  {:else}
    <table class="data-table">
      <thead>
        <tr>
          <th>{t('column.at')}</th>
          <th>{t('column.node')}</th>
          <th>{t('column.what')}</th>
          <th>{t('column.outcome')}</th>
          <th>{t('column.took')}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as operation (operation.id)}
          {const { kind } = $derived(outcomeOf(operation))}
          {const isRefusal = $derived(isCorrectRefusal(operation))}
          {const { short, meaning } = $derived(
            isRefusal
              ? { short: t('answered'), meaning: t('answered.meaning') }
              : { short: outcomeName(kind), meaning: outcomeMeaning(kind) },
          )}
          <tr>
            <td class="tabular">{clockTime(operation.invoked)}</td>
            <td>{operation.node}</td>
            <td>
              {#if onfollow === undefined}
                {operationText(operation)}
              {:else}
                <button type="button" title={t('follow')} onclick={() => onfollow(operation.id)}>
                  {operationText(operation)}
                </button>
              {/if}
            </td>
            <td>
              <span class={['mark', isRefusal ? 'ok' : OUTCOME_MARKS[kind]]} title={meaning}>{short}</span>
              {#if kind !== 'pending'}
                <span class={{ mono: operation.error !== null }}>
                  {answerText(operation)}
                </span>
              {/if}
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
  button {
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-align: start;
    text-decoration: underline;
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
