<script lang="ts">
  import type { NodeId } from '#shared/sim/operation.ts';
  import type { JoinDetails } from '../../slides/join-details.ts';
  import JoinPanel from '../../slides/JoinPanel.svelte';
  import { t } from '../messages.ts';

  /** How to join, and the names of those who have. */
  type Props = {
    readonly join: JoinDetails;
    readonly joined: number;
    readonly names: Readonly<Record<NodeId, string>>;
  };
  const { join, joined, names }: Props = $props();

  /** More do not fit in three rows. */
  const CHIPS_MAX = 19;
  const byNode = $derived(Object.values(names));
  /** Students who share a node come as one list. */
  const list = $derived(joined > byNode.length ? byNode.flatMap((shared) => shared.split(', ')) : byNode);
  const chips = $derived(list.length > CHIPS_MAX ? list.slice(0, 18) : list);
</script>

<JoinPanel title={t('joinTitle')} {join} students={joined}>
  {#if chips.length > 0}
    <ul class={{ many: chips.length > 14 }}>
      {#each chips as name, index (index)}<li class="tint-accent text-strong" translate="no" dir="auto">
          {name}
        </li>{/each}
      {#if chips.length < list.length}<li class="tint-accent text-strong">
          {t('more', { count: list.length - chips.length })}
        </li>{/if}
    </ul>
  {/if}
</JoinPanel>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3em;
    /* Three rows. */
    max-height: 5.25em;
    margin-top: 0.4em;
    overflow: hidden;
  }
  li {
    padding: 0.15em 0.6em;
    border-radius: var(--radius-pill);
  }
  .many {
    font-size: var(--type-s);
  }
</style>
