<script lang="ts">
  import type { Choice, Feature } from '#shared/boards/shop/design.ts';
  import type { OwnErrand } from '#shared/boards/shop/errands.ts';
  import FeatureTitle from '#client/src/features/boards/shop/FeatureTitle.svelte';
  import { t as shopText } from '#client/src/features/boards/shop/messages.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import NodePanel from '../node/panel/NodePanel.svelte';
  import { trafficOf } from '../node/panel/traffic.ts';
  import { errandTraffic, StoreViewer, workText } from './store-view.ts';

  /** The node panel for one of the shop's two stores. */
  type Props = {
    readonly nodeView: OwnNodeView;
    readonly choice: Choice;
    readonly feature?: Feature;
    readonly errand?: OwnErrand | null;
    /** Takes the place of the node's work, when something else must be explained. */
    readonly note?: string;
  };
  const { nodeView, choice, feature, errand = null, note = '' }: Props = $props();

  const viewer = new StoreViewer();
  const store = $derived(viewer.viewOf(nodeView, choice));
  const traffic = $derived(note === '' ? trafficOf(store, [errandTraffic(store, errand)]) : null);
</script>

<NodePanel nodeView={store} {traffic} text={note || workText(store.work)}>
  {#if feature === undefined}
    <b>{shopText(`choice.${choice}`)}</b>
  {:else}
    <FeatureTitle {feature} {choice} />
  {/if}
</NodePanel>
