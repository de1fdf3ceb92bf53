<script lang="ts">
  import type { PlanRow } from './model.ts';

  const { row }: { readonly row: PlanRow } = $props();
</script>

{#if row.title !== null}<p class="text-strong">{row.title}</p>{/if}
{#if row.text !== null}<p>{row.text}</p>{/if}
