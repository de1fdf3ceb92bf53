<script lang="ts">
  import type { MergeBoard } from '#shared/wire/cell-merge.ts';
  import { groupStyle } from '#client/src/ui/groups.ts';
  import GroupShape from '#client/src/ui/GroupShape.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';

  /** The cells that each side has lost to the rule so far. */
  const { costs, pairs }: Pick<MergeBoard, 'costs' | 'pairs'> = $props();

  const atStake = $derived(Math.max(1, ...costs.map(({ kept, lost, open }) => kept + lost + open)));
</script>

<h2>{t('paid')}</h2>
{#each costs as { group, lost } (group)}
  <div data-group={groupStyle(group).hue}>
    <p class="tabular">
      <GroupShape {group} letter={false} /><span>
        <Sentence parts={t.parts('paid.lost', { group, count: lost })} />
      </span>
    </p>
    <div class="track"><div style:scale="{lost / atStake} 1"></div></div>
  </div>
{/each}
{#if pairs.settled > 0}<div class="pairs">{t('paid.pairs', { count: pairs.settled })}</div>{/if}

<style>
  h2 {
    margin-top: 0.3em;
    font-size: var(--type-m);
    font-weight: 850;
  }
  p {
    display: flex;
    align-items: center;
    gap: 0.3em;
    font-weight: 700;
  }
  p > :global(svg) {
    width: 1em;
    height: 1em;
  }
  .track {
    margin-top: 0.2em;
    background: var(--group-tint);
  }
  .track div {
    height: 0.7em;
    background: var(--group);
    transform-origin: left;
    transition: scale var(--gentle);
  }
  .pairs {
    font-weight: 600;
  }
</style>
