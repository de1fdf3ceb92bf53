<script lang="ts">
  import type { OperationRecord } from '../../../../shared/sim/operation.ts';
  import type { RunAnomaly } from '../../../../shared/analysis/judge.ts';
  import { clockTime } from '../../text/format.ts';
  import { judgeWords as words } from './words.ts';
  import WitnessList from './WitnessList.svelte';

  /** Anomalies by the names that people have for them, in the order of time. */
  type Props = {
    readonly anomalies: readonly RunAnomaly[];
    readonly byId: ReadonlyMap<string, OperationRecord>;
    readonly onseek: ((at: number) => void) | null;
  };
  let { anomalies, byId, onseek }: Props = $props();
</script>

{#if anomalies.length === 0}
  <p>{words.noAnomalies}</p>
{:else}
  <ul>
    {#each anomalies as anomaly, index (index)}
      <li>
        <details>
          <summary>
            <span class="tabular">{clockTime(anomaly.at)}</span>
            <strong>{words.anomaly[anomaly.kind]}</strong>
            <span>{anomaly.story}</span>
          </summary>
          <WitnessList operations={anomaly.operations.flatMap((id) => byId.get(id) ?? [])} {onseek} />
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
