<script lang="ts">
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import { listWords as words } from './words.ts';

  let { summary }: { readonly summary: ClassSummary } = $props();

  const facts = $derived([
    words.recordings(summary.recordings),
    words.size(summary.bytes),
    summary.live ? words.live : words.lastUsed(summary.touched),
    words.expires(summary),
  ]);
</script>

<p class="text-soft">
  {#each facts as fact, i (i)}{i > 0 ? ' · ' : ''}<span>{fact}</span>{/each}
</p>
{#if summary.damaged}<p class="damaged text-soft">{words.damaged}</p>{/if}

<style>
  span {
    white-space: nowrap;
  }
  .damaged {
    color: var(--fail);
  }
</style>
