<script lang="ts">
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { toneOf, type OutcomeGroup } from './cluster-outcomes.ts';
  import ClusterOutcomeMark from './ClusterOutcomeMark.svelte';
  import { t } from '../messages.ts';

  /** Several clusters in one sentence across the wall. */
  type Props = {
    readonly outcomeGroups: readonly OutcomeGroup[];
    readonly clusters: readonly ActClusterSummary[];
    readonly aside?: string;
  };
  let { outcomeGroups, clusters, aside = '' }: Props = $props();
  const paused = $derived(clusters.every((cluster) => cluster.held));
</script>

<header>
  <h1>
    {#each outcomeGroups as { outcome, subject, count }, index (index)}
      <span class="part">
        {#each t.parts(`outcome.${outcome}`, { subject, count }) as { text, isBold }, place (place)}
          {#if isBold}<span class={['did', toneOf(outcome)]}
              ><ClusterOutcomeMark {outcome} size="0.85em" /> {text}</span
            >{:else}{text}{/if}
        {/each}{index + 1 < outcomeGroups.length ? ',' : ''}
      </span>
    {/each}
  </h1>
  {#if paused}
    <p class="text-accent text-strong">{t('paused')}</p>
  {:else if aside !== ''}
    <p class="text-soft text-strong" translate="no">{aside}</p>
  {/if}
</header>

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 3vh;
    height: 12.5vh;
    padding: 0 2.4vh;
    overflow: hidden;
    border-bottom: 0.4vh solid var(--line);
    background: var(--surface);
  }
  h1 {
    display: flex;
    flex: 1 1 0;
    flex-wrap: wrap;
    min-width: 0;
    gap: 0 0.3em;
    font-size: min(4.7vh, 2.8vw);
    font-weight: 800;
    line-height: 1.1;
  }
  .part {
    white-space: nowrap;
  }
  .did :global(svg) {
    vertical-align: -0.08em;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
  p {
    flex: none;
    font-size: var(--wall-text);
    text-align: right;
    white-space: pre-line;
  }
</style>
