<script lang="ts">
  import Icon from '../../../ui/Icon.svelte';
  import { check } from '../../../ui/icons.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import { isHeard } from '../node/role-summary.ts';
  import { lessonWords as t } from './words.ts';

  /** Whom this node hears from. A peer that it has no reason to talk to is neither heard nor silent. */
  let { nodeView }: { readonly nodeView: OwnNodeView } = $props();

  const heard = $derived(nodeView.peers.filter((peer) => isHeard(peer, nodeView.now)));
  const silent = $derived(nodeView.peers.filter((peer) => peer.silent));
</script>

<section class="card">
  <h3 id="heard-title" class="eyebrow">{t.hearing}</h3>
  {#if heard.length > 0}
    <ul class="heard" aria-labelledby="heard-title">
      {#each heard as { id } (id)}<li><Icon path={check} size={18} />{id}</li>{/each}
    </ul>
  {:else}
    <p>{silent.length > 0 ? t.nobody : t.quiet}</p>
  {/if}
  {#if silent.length > 0}
    <h3 id="silent-title" class="eyebrow">{t.silent}</h3>
    <ul class="silent" aria-labelledby="silent-title">
      {#each silent as { id } (id)}<li><span aria-hidden="true">?</span>{id}</li>{/each}
    </ul>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding: 2px var(--space-3);
    border: 1.5px solid transparent;
    border-radius: var(--radius-pill);
    font-weight: 700;
  }
  .heard li {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .silent li {
    border: 1.5px dashed var(--line-strong);
    color: var(--ink-soft);
  }
  p {
    color: var(--ink-soft);
  }
</style>
