<script lang="ts">
  import { ownStage } from '../node/cards.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';

  /** Loads the stage once the node has messages to show. The page works without it. */
  const { nodeView }: { readonly nodeView: OwnNodeView } = $props();
</script>

{#if nodeView.exchange.length > 0}
  {#await ownStage().catch(() => null) then loaded}
    {#if loaded !== null}<loaded.default {nodeView} />{/if}
  {/await}
{/if}
