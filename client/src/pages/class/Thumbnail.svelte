<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A square for a picture, which is made only once it is about to scroll into view. Text in it scales with it. */
  let { children }: { readonly children: Snippet } = $props();

  let isNear = $state(false);

  function watch(element: Element): () => void {
    const observer = new IntersectionObserver(
      (entries) => (isNear ||= entries.some(({ isIntersecting }) => isIntersecting)),
      { rootMargin: '300px' },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<!-- The card's text says what the picture shows. -->
<div class="square" aria-hidden="true" inert {@attach watch}>
  <div class="picture">
    {#if isNear}{@render children()}{/if}
  </div>
</div>

<style>
  .square {
    position: relative;
    width: 100%;
    aspect-ratio: 1;
    container-type: inline-size;
  }
  .picture {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    align-items: center;
    overflow: hidden;
    font-size: 6cqw;
  }
  .picture :global(svg[role='img']) {
    box-shadow: none;
  }
</style>
