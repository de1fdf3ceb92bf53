<script lang="ts">
  import { paneUrl } from './pane-host.ts';
  import type { PhoneRack } from './phone-rack.svelte.ts';
  import { t } from './messages.ts';

  /** A frame for every phone. Moving a frame in the DOM would reload it, so only their grid columns change. */
  let { rack }: { readonly rack: PhoneRack } = $props();
</script>

<div class="v-stack" style:--places={rack.shown.length}>
  {#each rack.statuses as _, index (index)}
    {const place = $derived(rack.shown.indexOf(index))}
    {#if rack.mayLoad(index)}
      <iframe
        class={{ hidden: place < 0, 'waited-for': rack.isWaitedFor(index) }}
        style:grid-column={Math.max(0, place) + 1}
        title={t('phoneTitle', { number: index + 1 })}
        src={paneUrl({ kind: 'phone', index })}
      ></iframe>
    {/if}
  {/each}
</div>

<style>
  div {
    grid-template: minmax(0, 1fr) / repeat(var(--places), var(--phone-width));
    height: 100%;
  }
  iframe {
    grid-row: 1;
    width: 100%;
    height: 100%;
    border: 4px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--ground);
    transition: border-color var(--gentle);
  }
  .waited-for {
    border-color: var(--group-e);
  }
  .hidden {
    visibility: hidden;
  }
  @media (max-width: 50rem) {
    iframe {
      border: 0;
      border-radius: 0;
    }
  }
</style>
