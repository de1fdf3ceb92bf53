<script lang="ts">
  import { loadPublic, StoryLoader } from './story-loader.svelte.ts';
  import StoryStatus from './StoryStatus.svelte';
  import StorySummary from './StorySummary.svelte';

  /** A class's chapters, for its teacher. */
  const { id, isOver }: { readonly id: string; readonly isOver: boolean } = $props();

  const loader = new StoryLoader(
    () => id,
    loadPublic,
    () => isOver,
  );
</script>

{#if loader.loaded === null}
  <StoryStatus {loader} />
{:else}
  <StorySummary loaded={loader.loaded} target="_blank" />
{/if}
