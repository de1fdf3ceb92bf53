<script lang="ts">
  import type { OwnNodeView } from '../own-node-view.ts';
  import { isHeard } from '../role-summary.ts';
  import { playWords as words } from './words.ts';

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
    if (leader !== undefined) return words.hearsLeader(leader.id);
    if (silent.length > 0) return words.silent(silent.length);
    return heard.length > 0 ? words.hears(heard.length, peers.length) : words.quiet;
  });
</script>

<div>
  <p class={{ silent: silent.length > 0 }}>{text}</p>
  <ul>
    {#each listed.slice(0, SHOWN_MAX) as peer (peer.id)}
      <li class={peer.silent ? 'silent' : 'heard'}>
        {peer.id}{#if peer.silent}<span class="unseen">: {words.noAnswer}</span>{/if}
      </li>
    {/each}
    {#if listed.length > SHOWN_MAX}<li>{words.more(listed.length - SHOWN_MAX)}</li>{/if}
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
