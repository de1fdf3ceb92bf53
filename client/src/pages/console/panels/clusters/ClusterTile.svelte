<script lang="ts">
  import MonitorUp from '@lucide/svelte/icons/monitor-up';
  import { currentEngine } from '#shared/engine/engines.ts';
  import { namedWrites } from '#shared/wire/act-result.ts';
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { headlineTones } from '#client/src/diagrams/status/tones.ts';
  import { t as statusText } from '#client/src/diagrams/status/messages.ts';
  import { t } from './messages.ts';
  import { shortSystemTitle } from '#client/src/features/cluster-setup/short-system-title.ts';

  /** A summary of one cluster. Clicking it brings that cluster into view. */
  type Props = {
    readonly cluster: ActClusterSummary;
    /** From 1. */
    readonly number: number;
    /** Set when the act's clusters run different systems. */
    readonly showsSystem: boolean;
    readonly isInView: boolean;
    readonly isOnWall: boolean;
    readonly onlook: () => void;
  };
  let { cluster, number, showsSystem, isInView, isOnWall, onlook }: Props = $props();

  const { summary } = $derived(cluster);
  const system = $derived(
    currentEngine.systems.find(({ id }) => id === cluster.system)?.title ?? cluster.system,
  );
  const state = $derived(cluster.ended ? t('clusters.ended') : cluster.held ? t('clusters.paused') : null);
  const writes = $derived.by(() => {
    if (summary === null) return [];
    const { ok, refused, unanswered, lost } = namedWrites(summary.writes);
    return [
      { kind: 'ok', count: ok, word: t('clusters.writes.ok') },
      { kind: 'fail', count: refused, word: t('clusters.writes.refused') },
      { kind: 'info', count: unanswered, word: t('clusters.writes.unanswered') },
      { kind: 'lost', count: lost, word: t('clusters.writes.lost') },
    ].filter(({ kind, count }) => kind === 'ok' || count > 0);
  });
</script>

<button type="button" aria-pressed={isInView} onclick={onlook}>
  <span class="top">
    <span class="unseen">{t('clusters.number', { number })}</span>
    <b class="tabular" aria-hidden="true">{number}</b>
    {#if summary !== null}
      <strong class={['truncate', headlineTones[summary.headline]]}>
        {statusText(`headline.${summary.headline}`)}
      </strong>
    {/if}
    {#if isOnWall}<MonitorUp size={14} aria-label={t('clusters.onWall')} />{/if}
  </span>
  {#if showsSystem}<span class="system truncate">{shortSystemTitle(system)}</span>{/if}
  <span class="writes tabular text-soft">
    {#if state !== null}<em>{state}</em>{/if}
    {#each writes as { kind, count, word } (kind)}<span class={kind}>{count} {word}</span>{/each}
  </span>
</button>

<style>
  button {
    display: grid;
    align-content: start;
    width: 100%;
    height: 100%;
    min-height: 2.5rem;
    padding: 2px 6px;
    border: 1.5px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: var(--text-xs);
    line-height: 1.3;
    text-align: left;
  }
  button:hover {
    background: var(--sunken);
  }
  button[aria-pressed='true'] {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }
  .top,
  .writes {
    display: flex;
    align-items: center;
    gap: 0 var(--space-2);
    min-width: 0;
  }
  .top {
    gap: var(--space-1);
  }
  .writes {
    flex-wrap: wrap;
  }
  .system,
  strong {
    font-weight: 600;
  }
  em {
    font-style: normal;
    font-weight: 650;
  }
  strong.ok {
    color: var(--ok);
  }
  strong.info {
    color: var(--info);
  }
  strong.fail,
  .lost {
    color: var(--fail);
  }
</style>
