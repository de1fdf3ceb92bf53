<script lang="ts">
  import { formatList } from '../../../text/lists.ts';
  import type { MessageRow } from './message-rows.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { arrowDownLeft, arrowUpRight, sparkles } from '../../../ui/icons.ts';
  import { t } from '../messages.ts';

  /** The messages that came and went, newest words on top. Not live for ears: it never stops. */
  let { rows }: { readonly rows: readonly MessageRow[] } = $props();
  const SHOWN = 10;

  function peersText(peers: readonly string[]): string {
    return peers.length <= 3 ? formatList(peers, 'commas') : t('nodeCount', { count: peers.length });
  }
</script>

<section class="card" aria-labelledby="messages-title">
  <h2 class="eyebrow" id="messages-title">{t('messages')}</h2>
  {#if rows.length === 0}<p class="empty">{t('messagesEmpty')}</p>{/if}
  <ul>
    {#each rows.slice(0, SHOWN) as row (row.number)}
      <li class={row.way}>
        <span class="sign" aria-hidden="true">
          {#key row.count}<span class="pulse"></span>{/key}
          {#if row.way === 'in'}<Icon path={arrowDownLeft} size={18} />
          {:else if row.way === 'out'}<Icon path={arrowUpRight} size={18} />
          {:else}<Icon path={sparkles} size={18} />{/if}
        </span>
        <p class="what">
          <span class="who">{t(`way.${row.way}`, { peers: peersText(row.peers) })}</span>
          {#if row.count > 1}<span class="times tabular">×{row.count}</span>{/if}
          <span class="text">{row.text}</span>
        </p>
      </li>
    {/each}
  </ul>
</section>

<style>
  .card {
    display: grid;
    gap: var(--space-3);
  }
  ul {
    display: grid;
    gap: var(--space-2);
  }
  li {
    display: grid;
    grid-template-columns: 1.75rem 1fr;
    gap: var(--space-2);
  }
  .sign {
    position: relative;
    display: grid;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border-radius: var(--radius-s);
    background: var(--sunken);
    color: var(--ink-soft);
  }
  .out .sign {
    background: var(--ink-soft);
    color: var(--surface);
  }
  .mark .sign {
    background: var(--info-tint);
    color: var(--info);
  }
  .pulse {
    position: absolute;
    inset: 0;
    border-radius: inherit;
    border: 2px solid var(--group-line, var(--ink));
    opacity: 0;
    animation: pulse 420ms ease-out;
  }
  .what {
    min-width: 0;
    font-size: var(--text-s);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .who {
    font-weight: 650;
  }
  .times {
    margin-left: var(--space-1);
    color: var(--ink-faint);
    font-weight: 650;
  }
  .text {
    display: block;
    color: var(--ink-soft);
  }
  .empty {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }
  @keyframes pulse {
    from {
      opacity: 0.9;
      transform: scale(1);
    }
    to {
      opacity: 0;
      transform: scale(1.35);
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .pulse {
      display: none;
    }
  }
</style>
