<script lang="ts">
  import { age as ago } from '../../../text/format.ts';
  import type { Peer } from './contacts.ts';
  import { t } from '../messages.ts';
  import { SILENT_MS } from './role-summary.ts';

  /**
   * The nodes that this one talks to, and how long ago each was heard. A bar runs out as silence grows; why it is silent
   * the node cannot know, so nothing here says it. Followers of a leader, say, have nothing to tell each other.
   */
  type Props = { readonly peers: readonly Peer[]; readonly leader: string | null; readonly now: number };
  let { peers, leader, now }: Props = $props();

  const SHOWN = 24;
  /** When a bar is empty, and a node that owes no answer is no longer listed. */
  const EMPTY_MS = 15_000;

  const talking = $derived(
    peers
      .map(({ id, heardAt, silent }) => ({
        id,
        silent,
        age: heardAt === null ? null : Math.max(0, now - heardAt),
      }))
      .filter(({ id, silent, age }) => silent || id === leader || (age !== null && age < EMPTY_MS)),
  );
  const silences = $derived(talking.filter(({ silent }) => silent).length);

  function words(age: number | null, silent: boolean): string {
    if (age === null) return t('never');
    return silent ? t('silent', { age: ago(age) }) : t('heard', { age: ago(age) });
  }

  function fullness(age: number | null): number {
    if (age === null) return 0;
    return Math.max(0, 1 - Math.log1p(age / 300) / Math.log1p(EMPTY_MS / 300));
  }
</script>

<section class="card" aria-labelledby="peers-title">
  <header>
    <h2 class="eyebrow" id="peers-title">{t('peers')}</h2>
    {#if talking.length > 0}<p class="count tabular">
        {t('peersAnswer', { silent: silences, all: talking.length })}
      </p>{/if}
  </header>
  {#if talking.length === 0}<p class="count">{t('peersNone')}</p>{/if}
  <ul>
    {#each talking.slice(0, SHOWN) as { id, age, silent } (id)}
      <li class={{ recent: !silent && age !== null && age < SILENT_MS, silent }}>
        <span class="id"
          >{id}{#if id === leader}<span class="leads">{t('leaderMark')}</span>{/if}</span
        >
        <span class="age tabular">{words(age, silent)}</span>
        <span class="bar" aria-hidden="true" style:--full={fullness(age)}></span>
      </li>
    {/each}
  </ul>
  {#if talking.length > SHOWN}<p class="more">{t('peersMore', { count: talking.length - SHOWN })}</p>{/if}
</section>

<style>
  .card {
    display: grid;
    gap: var(--space-3);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-1) var(--space-3);
  }
  .count,
  .more {
    font-size: var(--text-xs);
    font-weight: 650;
    color: var(--ink-soft);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(8.5rem, 1fr));
    gap: var(--space-3);
  }
  li {
    display: grid;
    gap: 3px;
    line-height: 1.25;
  }
  .id {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    font-weight: 700;
  }
  .leads {
    padding: 0 0.4em;
    border-radius: var(--radius-pill);
    background: var(--ink);
    color: var(--on-ink);
    font-size: 0.75rem;
    font-weight: 650;
  }
  .age {
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
  .silent .age {
    color: var(--ink-faint);
  }
  .bar {
    height: 6px;
    border-radius: 3px;
    background: var(--sunken);
    overflow: hidden;
  }
  .bar::after {
    content: '';
    display: block;
    height: 100%;
    border-radius: 3px;
    background: var(--ink-faint);
    transform: scaleX(var(--full));
    transform-origin: left;
    transition: transform 200ms linear;
  }
  .recent .bar::after {
    background: var(--group-line, var(--ink));
  }
</style>
