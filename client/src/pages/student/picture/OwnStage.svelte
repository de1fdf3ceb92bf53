<script lang="ts">
  import { untrack } from 'svelte';
  import Stage from '../../../diagrams/stage/Stage.svelte';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import { t } from './messages.ts';
  import { ownSceneOf } from './own-scene.ts';

  /** What this node has lately sent and heard. */
  const { nodeView }: { readonly nodeView: OwnNodeView } = $props();

  const { id, exchange } = $derived(nodeView);
  /** The node's view is new after every frame, but the picture seldom is. */
  const looks = $derived(
    JSON.stringify([
      nodeView.view.leader,
      nodeView.peers.filter(({ silent }) => silent).map((peer) => peer.id),
    ]),
  );
  const scene = $derived.by(() => {
    void looks;
    return ownSceneOf({ ...untrack(() => nodeView), id, exchange });
  });
</script>

<section class="card" aria-labelledby="exchange-title">
  <h3 id="exchange-title" class="eyebrow">{t('title')}</h3>
  <div><Stage {scene} /></div>
</section>

<style>
  div {
    height: 10.5em;
    margin-top: var(--space-1);
    font-size: var(--text-s);
  }
</style>
