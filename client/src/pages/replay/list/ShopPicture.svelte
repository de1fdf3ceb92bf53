<script lang="ts">
  import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
  import type { ShopResult } from '#shared/boards/shop/receipts.ts';
  import { t } from '../../../features/boards/shop/messages.ts';
  import ShopIcon from '../../../features/boards/shop/ShopIcon.svelte';

  /** The class's choice for each feature, coloured by what the partition did to it. */
  let { result, design }: { readonly result: ShopResult; readonly design: Design } = $props();
</script>

<div class="features">
  {#each FEATURES as feature (feature)}
    {@const { anomalies, errors } = result.totals[feature]}
    {@const tone = anomalies > 0 ? 'fail' : errors > 0 ? 'info' : 'ok'}
    <div class="tint-{tone} text-{tone}">
      <span><ShopIcon shape={feature} /></span>
      <p>{t(`feature.${feature}`)}</p>
      <b translate="no">{design[feature].toUpperCase()}</b>
    </div>
  {/each}
</div>

<style>
  .features {
    display: grid;
    grid-template: repeat(2, minmax(0, 1fr)) / repeat(2, minmax(0, 1fr));
    gap: 0.4em;
    height: 100%;
  }
  .features div {
    display: grid;
    place-content: center;
    border-radius: 0.5em;
    font-size: 0.9em;
    line-height: 1.2;
    text-align: center;
  }
  span {
    font-size: 2.4em;
  }
</style>
