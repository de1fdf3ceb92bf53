<script lang="ts">
  import { outcomeWords } from '../../../../shared/describe/outcome-words.ts';
  import type { OperationRecord } from '../../../../shared/sim/operation.ts';
  import { judgeWords as words } from './words.ts';
  import { answerText, operationText } from '../../text/operations.ts';

  /** Operations with their seats and times; where one can go to a moment, each is a way to its own. */
  type Props = {
    readonly operations: readonly OperationRecord[];
    readonly onseek: ((at: number) => void) | null;
  };
  let { operations, onseek }: Props = $props();
</script>

<ol>
  {#each operations as operation (operation.id)}
    <li>
      {#snippet line()}
        <strong>{operation.node}</strong>
        <span class="tabular">{words.span(operation.invoked, operation.returned)}</span>
        <span class="what">{operationText(operation)} → {answerText(operation) || outcomeWords.ok.short}</span
        >
      {/snippet}
      {#if onseek === null}
        <p>{@render line()}</p>
      {:else}
        <button onclick={() => onseek(operation.returned ?? operation.invoked)}>{@render line()}</button>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    gap: 2px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  button,
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    width: 100%;
    margin: 0;
    padding: 0.3rem var(--space-2);
    border: 0;
    border-left: 4px solid var(--line-strong);
    background: var(--sunken);
    color: var(--ink);
    font-size: var(--text-s);
    text-align: left;
    overflow-wrap: anywhere;
  }
  button {
    min-height: 2rem;
    cursor: pointer;
  }
  button:hover {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
</style>
