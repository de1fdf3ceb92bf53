<script lang="ts">
  import type { Note } from '../../../../../shared/scene/model.ts';
  import SceneIcon from './SceneIcon.svelte';

  const { note }: { readonly note: Note } = $props();
</script>

<div data-tone={note.tone} class:clock={note.icon === 'clock'}>
  {#if note.icon !== undefined}<SceneIcon name={note.icon} />{/if}{note.text}
</div>

<style>
  div {
    color: var(--tone);
    font-weight: 600;
  }
  .clock {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
</style>
