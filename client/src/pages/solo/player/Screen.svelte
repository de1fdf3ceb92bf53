<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Slide } from '#shared/teaching/slide.ts';
  import { isScormPackage } from '../../../ui/site.ts';

  /**
   * Lays out its children by their `data-area`: `lead`, `picture`, `detail`, `form` and `actions`. They are stacked on an upright
   * phone, and the picture has its own column on a wide screen. Text keeps its size: what does not fit scrolls.
   */
  const { slide, children }: { readonly slide: Slide; readonly children: Snippet } = $props();

  let main = $state<HTMLElement>();
  const index = $derived(slide.index);
  $effect(() => {
    void index;
    main?.scrollTo(0, 0);
  });
  // A course site's frame may reach below the window, and take the main button with it.
  $effect(() => {
    if (isScormPackage) main?.querySelector('[data-area="actions"]')?.scrollIntoView({ block: 'nearest' });
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<main bind:this={main} tabindex="0" data-scrolls data-slide={slide.index} data-kind={slide.content.kind}>
  <div class="screen">{@render children()}</div>
</main>

<style>
  main {
    overflow: hidden auto;
    outline-offset: -3px;
  }
  .screen {
    --gutter: var(--space-3);
    --unit: 1em;
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    max-width: 40rem;
    min-height: 100%;
    margin-inline: auto;
    padding: var(--space-2) var(--gutter) 0;
    font-size: 1rem;
    line-height: 1.3;
    overflow-wrap: break-word;
  }
  .screen :global(h2) {
    font-size: var(--type-m);
    font-weight: 720;
    line-height: 1.2;
    text-wrap: pretty;
  }
  .screen > :global(:is([data-area='lead'], [data-area='detail'], [data-area='form'])) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-2);
  }
  .screen > :global([data-area='picture']) {
    display: grid;
    flex: 1 0 var(--picture-min, 14rem);
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    margin-inline: calc(var(--space-1) - var(--gutter));
    font-size: var(--type-s);
    overflow-wrap: normal;
  }
  .screen > :global([data-area='actions']) {
    position: sticky;
    bottom: 0;
    z-index: 20;
    margin: auto calc(-1 * var(--gutter)) 0;
    padding: var(--space-2) var(--gutter) calc(var(--space-2) + env(safe-area-inset-bottom));
  }
  @media (max-width: 22rem) {
    .screen {
      font-size: var(--text-s);
    }
  }
  @media (min-width: 36rem) and (min-height: 36rem) {
    .screen {
      --gutter: var(--space-5);
      gap: var(--space-4);
      max-width: 48rem;
      padding-top: var(--space-5);
      font-size: var(--text-l);
    }
    .screen :global(h2) {
      font-size: var(--type-l);
    }
    .screen > :global(:is([data-area='lead'], [data-area='detail'], [data-area='form'])) {
      gap: var(--space-3);
    }
    .screen > :global([data-area='actions']) {
      padding-block: var(--space-4);
    }
  }
  @media (orientation: landscape) and (min-width: 34rem) {
    .screen:has(> :global([data-area='picture'])) {
      display: grid;
      grid-template:
        'picture lead' auto
        'picture detail' 1fr
        'picture form' auto
        'picture actions' auto / minmax(0, 1fr) clamp(18rem, 32vw, 26rem);
      column-gap: calc(2 * var(--gutter));
      max-width: 100rem;
    }
    .screen > :global([data-area='lead']) {
      grid-area: lead;
    }
    .screen > :global([data-area='detail']) {
      grid-area: detail;
    }
    .screen > :global([data-area='form']) {
      grid-area: form;
    }
    .screen > :global([data-area='actions']) {
      grid-area: actions;
    }
    .screen > :global([data-area='picture']) {
      position: sticky;
      top: 0;
      grid-area: picture;
      max-height: calc(100dvh - 4rem);
      margin: 0 0 var(--space-3);
      font-size: clamp(0.875rem, min(1.6vw, 2.9vh), 1.75rem);
    }
  }
</style>
