<script lang="ts">
  import { outcomeOf } from '#shared/describe/outcome.ts';
  import { outcomeMeaning } from '#shared/describe/outcomes/outcome-text.ts';
  import type { OperationRecord } from '#shared/sim/operation.ts';
  import { latency, seconds } from '#client/src/text/faults.ts';
  import { operationText, optionsText, resultText } from '#client/src/text/operations.ts';
  import { t } from './messages.ts';
  import Outcome from './Outcome.svelte';

  /** A table of operations: time, node, request, outcome, literal response and duration. */
  type Props = {
    /** Newest first. */
    readonly operations: readonly OperationRecord[];
    readonly onselect?: (node: string) => void;
    readonly hideNode?: boolean;
  };
  let { operations, onselect, hideNode = false }: Props = $props();
</script>

{#if operations.length === 0}
  <p class="none text-s text-faint">{t('none')}</p>
{:else}
  <table class={{ single: hideNode }}>
    <thead class="unseen">
      <tr>
        <th scope="col">{t('at')}</th>
        {#if !hideNode}<th scope="col">{t('node')}</th>{/if}
        <th scope="col">{t('operation')}</th>
        <th scope="col">{t('outcome')}</th>
        <th scope="col">{t('answer')}</th>
        <th scope="col">{t('latency')}</th>
      </tr>
    </thead>
    <tbody>
      {#each operations as operation (operation.id)}
        {const { kind } = $derived(outcomeOf(operation))}
        {const request = $derived(operationText(operation) + optionsText(operation.options))}
        {const answer = $derived(operation.error ?? resultText(operation.result))}
        <tr>
          <td class="at tabular text-xs text-faint">{seconds(operation.invoked)}</td>
          {#if !hideNode}
            <td class="node text-strong">
              {#if onselect === undefined}
                {operation.node}
              {:else}
                <button type="button" onclick={() => onselect(operation.node)}>{operation.node}</button>
              {/if}
            </td>
          {/if}
          <td class="asked text-strong truncate" title={request}>{request}</td>
          <td class="outcome"><Outcome {kind} /></td>
          <td
            class={['answer text-soft break-anywhere', { error: operation.error !== null }]}
            lang={operation.error === null ? undefined : 'en'}
            title={outcomeMeaning(kind)}
          >
            {answer}
          </td>
          <td class="latency tabular text-xs text-faint">
            {operation.returned === null ? '' : latency(operation.returned - operation.invoked)}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-s);
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  tbody tr:first-child {
    border-top: 0;
  }
  td {
    padding: 0.28rem 0.5rem 0.28rem 0;
    vertical-align: baseline;
  }
  .at,
  .latency {
    width: 1%;
    white-space: nowrap;
  }
  .latency {
    text-align: right;
    padding-right: 0;
  }
  .node button {
    min-height: 1.5rem;
    padding: 0 0.35rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font: inherit;
  }
  .outcome {
    vertical-align: middle;
  }
  .asked {
    width: 1%;
    max-width: 15rem;
  }
  .outcome,
  .node {
    width: 1%;
    white-space: nowrap;
  }
  .answer {
    width: auto;
  }
  .error {
    font-family: var(--font-mono);
    font-size: var(--text-xs);
  }
  /* In a narrow table, the response goes below the request. */
  .single tr,
  .single tbody,
  .single {
    display: block;
  }
  .single tr {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 0 var(--space-2);
    align-items: center;
    padding: 0.2rem 0;
  }
  .single td {
    padding: 0;
    width: auto;
  }
  .single .answer {
    grid-column: 1 / 3;
  }
  @media (max-width: 40rem) {
    table,
    tbody {
      display: block;
    }
    tr {
      display: grid;
      grid-template-columns: auto auto 1fr auto;
      gap: 0 var(--space-2);
      align-items: center;
      padding: 0.3rem 0;
    }
    td {
      padding: 0;
    }
    .answer {
      grid-column: 1 / 4;
      width: auto;
    }
  }
</style>
