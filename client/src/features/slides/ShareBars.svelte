<script lang="ts">
  import type { Share } from './shares.ts';
  import { t } from './messages.ts';

  /** How many students were right, one bar per vote. */
  const { shares }: { readonly shares: readonly Share[] } = $props();
</script>

<div class="shares">
  {#each shares as { label, right, voters }, index (label)}
    <p class={{ earlier: index < shares.length - 1 }}>
      <span>{label}</span>
      <span class="track" aria-hidden="true"><i style:width="{(100 * right) / voters}%"></i></span>
      <b class="tabular">{t('share', { right, voters })}</b>
    </p>
  {/each}
</div>

<style>
  .shares {
    display: grid;
    grid-template-columns: auto minmax(2em, 1fr) auto;
    align-items: center;
    gap: 0 0.8em;
  }
  p {
    display: contents;
  }
  .track {
    height: 0.8em;
    overflow: hidden;
    border-radius: 0.3em;
    background: var(--line);
  }
  i {
    display: block;
    height: 100%;
    background: var(--ok);
  }
  .earlier i {
    opacity: 0.55;
  }
  b {
    text-align: end;
  }
</style>
