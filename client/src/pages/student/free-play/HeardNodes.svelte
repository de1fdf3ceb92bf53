<script lang="ts">
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import { isHeard } from '../node/role-summary.ts';
  import { t } from './messages.ts';

  /** Whom the node hears, in a fixed height. A peer that it has no reason to talk to is neither heard nor silent. */
  let { nodeView }: { readonly nodeView: OwnNodeView } = $props();

  const SHOWN_MAX = 5;
  const { peers, view, now } = $derived(nodeView);
  const heard = $derived(peers.filter((peer) => isHeard(peer, now)));
  const leader = $derived(heard.find(({ id }) => id === view.leader));
  const silent = $derived(leader === undefined ? peers.filter((peer) => peer.silent) : []);
  /** The nodes that the sentence counts. */
  const listed = $derived(silent.length > 0 ? silent : heard);
  const text = $derived.by(() => {
    if (leader !== undefined) return t('hearsLeader', { leader: leader.id });
    if (silent.length > 0) return t('silent', { count: silent.length });
    if (heard.length === 0) return t('quiet');
    return heard.length === peers.length ? t('hearsAll') : t('hears', { count: heard.length });
  });
</script>

<div>
  <p class={{ silent: silent.length > 0 }}>{text}</p>
  <ul>
    {#each listed.slice(0, SHOWN_MAX) as peer (peer.id)}
      <li class={peer.silent ? 'silent' : 'heard'}>
        {peer.id}{#if peer.silent}<span class="unseen">: {t('noAnswer')}</span>{/if}
      </li>
    {/each}
    {#if listed.length > SHOWN_MAX}<li>{t('more', { count: listed.length - SHOWN_MAX })}</li>{/if}
  </ul>
</div>

<style>
  div {
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 650;
  }
  ul {
    display: flex;
    gap: var(--space-1);
    height: 1.6rem;
    overflow: hidden;
  }
  li {
    position: relative;
    padding: 0 var(--space-2);
    border: 1.5px dashed transparent;
    border-radius: var(--radius-pill);
  }
  .heard {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .silent {
    border-color: currentColor;
    color: var(--info);
  }
  @media (max-height: 37rem) {
    ul {
      display: none;
    }
  }
</style>
