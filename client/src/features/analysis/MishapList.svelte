<script lang="ts">
  import type { OperationRecord } from '../../../../shared/sim/operation.ts';
  import type { Mishap } from '../../../../shared/analysis/judge.ts';
  import { clockTime } from '../../text/format.ts';
  import { judgeWords as words } from './words.ts';
  import WitnessList from './WitnessList.svelte';

  /** Anomalies by the names that people have for them, in the order of time. */
  type Props = {
    readonly mishaps: readonly Mishap[];
    readonly byId: ReadonlyMap<string, OperationRecord>;
    readonly onseek: ((at: number) => void) | null;
  };
  let { mishaps, byId, onseek }: Props = $props();
</script>

{#if mishaps.length === 0}
  <p>{words.noMishaps}</p>
{:else}
  <ul>
    {#each mishaps as mishap, index (index)}
      <li>
        <details>
          <summary>
            <span class="tabular">{clockTime(mishap.at)}</span>
            <strong>{words.mishap[mishap.kind]}</strong>
            <span>{mishap.story}</span>
          </summary>
          <WitnessList operations={mishap.operations.flatMap((id) => byId.get(id) ?? [])} {onseek} />
        </details>
      </li>
    {/each}
  </ul>
{/if}

<style>
  p,
  ul {
    margin: 0;
    padding: 0;
    font-size: var(--text-s);
    list-style: none;
  }
  li {
    padding: var(--space-1) 0;
    border-bottom: 1px solid var(--line);
  }
  summary {
    cursor: pointer;
    overflow-wrap: anywhere;
  }
  strong {
    margin: 0 var(--space-1);
    color: var(--fail);
  }
  details[open] summary {
    margin-bottom: var(--space-1);
  }
</style>
