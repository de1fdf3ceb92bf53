<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';

  /** The face of a tile without a picture. */
  const { kind, title }: { readonly kind: string; readonly title: string } = $props();
</script>

<span class="face">
  <span class="truncate text-xs text-accent text-strong">{kind}</span>
  {#if title !== kind}
    <span class="title text-s break-anywhere"><LessonText text={title} /></span>
  {/if}
</span>

<style>
  .face {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    height: 100%;
    padding: var(--space-1) var(--space-2);
  }
  .title {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
    font-weight: 650;
    line-height: 1.2;
  }
</style>
