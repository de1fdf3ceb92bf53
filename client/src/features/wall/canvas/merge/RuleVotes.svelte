<script lang="ts">
  import { MERGE_RULES, type Ruling } from '../../../../../../shared/canvas/merge/model.ts';
  import type { CanvasVote } from '../../../../../../shared/canvas/votes.ts';
  import { t as mergeText } from '../../../canvas/merge/messages.ts';
  import { t } from './messages.ts';

  /** The three rules: explained while the class votes, and then with their votes and the winner lit. */
  const { vote, ruling }: { readonly vote: CanvasVote | null; readonly ruling: Ruling | null } = $props();

  const counts = $derived(vote?.counts ?? null);
  const total = $derived(counts?.reduce((sum, count) => sum + count, 0) ?? 0);
</script>

<ol>
  {#each MERGE_RULES as rule, place (rule)}
    {@const count = counts?.[place] ?? 0}
    <li class={{ winner: rule === ruling?.rule, open: ruling === null }}>
      <b>{mergeText(`rule.${rule}`)}</b>
      {#if total > 0}
        <span class="tabular">{t('votes', { count })}</span>
        <div class="bar" style:--share={count / total}></div>
      {:else if ruling === null}
        <span class="meaning">{mergeText(`meaning.${rule}`)}</span>
      {/if}
    </li>
  {/each}
</ol>
{#if vote?.answered}<p class="turnout tabular">{t('voted', vote.answered)}</p>{/if}
{#if ruling === null}
  <p class="note">{mergeText('tieBreak')}</p>
{:else if ruling.basis !== 'most-votes'}
  <p class="note">{mergeText(`basis.${ruling.basis}`)}</p>
{/if}

<style>
  ol {
    display: grid;
    gap: 0.35em;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0.25em 0.5em;
    padding: 0.35em 0.5em;
    border: 0.12em solid transparent;
    border-radius: 0.35em;
    background: var(--sunken);
  }
  .open {
    padding-block: 0.7em;
  }
  .open b {
    font-size: 1.3em;
  }
  .meaning,
  .bar {
    flex-basis: 100%;
  }
  .bar {
    height: 0.55em;
    background: var(--ink-faint);
    transform-origin: left;
    scale: var(--share) 1;
    animation: grow calc(3 * var(--gentle)) ease-out;
  }
  .winner {
    border-color: var(--accent);
    background: var(--accent-tint);
    font-weight: 800;
  }
  .winner .bar {
    background: var(--accent);
  }
  .turnout {
    font-size: 1.3em;
    font-weight: 850;
  }
  .note {
    color: var(--ink-soft);
  }
  @keyframes grow {
    from {
      scale: 0 1;
    }
  }
</style>
