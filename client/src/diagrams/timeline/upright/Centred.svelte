<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Centres its content on a place in its line, as far as the line's edges allow. Both numbers are shares of the line. */
  type Props = { readonly at: number; readonly room: number; readonly children: Snippet };
  const { at, room, children }: Props = $props();
</script>

<!-- Flex items shrink in proportion to their width, so these factors make both sides give up the same length. -->
<div class="place">
  <span style:flex="0 {1 / at} {100 * at}%"></span>
  <div class="content" style:max-width="{100 * room}%">{@render children()}</div>
  <span style:flex="0 {1 / (1 - at)} {100 * (1 - at)}%"></span>
</div>

<style>
  .place {
    display: flex;
    grid-area: 1 / 1;
    align-items: start;
  }
  .content {
    position: relative;
    z-index: 1;
    display: flex;
    flex: none;
    flex-direction: column;
    align-items: center;
    text-align: center;
  }
</style>
