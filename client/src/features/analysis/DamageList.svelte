<script lang="ts">
  import type { Finding } from '../../../../shared/analysis/trace-damage.ts';
  import type { Move } from '../../../../shared/sim/decision.ts';
  import { describeDamage } from '../../../../shared/analysis/damage.ts';
  import Button from '../../ui/Button.svelte';
  import { judgeWords as words } from './words.ts';

  /** The damage of decisions by hand, each piece with the move behind it. */
  type Props = { readonly findings: readonly Finding[]; readonly onreplay: (move: Move) => void };
  const { findings, onreplay }: Props = $props();
</script>

<ul>
  {#each findings as finding (finding.id)}
    {@const { moment } = finding}
    <li>
      <p><strong>{describeDamage(finding)}</strong> {words.cause(finding)}</p>
      {#if moment !== null}
        <Button onclick={() => onreplay(moment)}>{words.replayMove(moment)}</Button>
      {/if}
    </li>
  {:else}
    <li>{words.noDamage}</li>
  {/each}
</ul>

<style>
  ul {
    margin: 0;
    padding: 0;
    font-size: var(--text-s);
    list-style: none;
  }
  li {
    display: grid;
    justify-items: start;
    gap: var(--space-1);
    padding: var(--space-2) 0;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  strong {
    color: var(--fail);
  }
</style>
