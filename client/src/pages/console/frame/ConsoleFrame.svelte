<script lang="ts">
  import type { Snippet } from 'svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { useClassName } from '../state/class-name.svelte.ts';

  /** The console on a laptop: a header, a picture beside a column, and a row of buttons. */
  type Props = {
    readonly title: string;
    readonly setupNames?: readonly string[] | undefined;
    readonly facts: string;
    readonly links?: Snippet | undefined;
    readonly alerts?: Snippet | undefined;
    readonly children: Snippet;
    readonly side: Snippet;
    /** A panel scrolls by itself, and a `full` one hides the picture. */
    readonly sideKind?: 'notes' | 'panel' | 'full';
    /** When it changes, the page scrolls back to the top. */
    readonly position?: string;
    readonly footer: Snippet;
  };
  const {
    title,
    setupNames = [],
    facts,
    links,
    alerts,
    children,
    side,
    sideKind = 'notes',
    position = '',
    footer,
  }: Props = $props();

  const className = useClassName();
  const shownPosition = $derived(position);
  let main = $state<HTMLElement>();

  $effect(() => {
    void shownPosition;
    // The notes scroll on a laptop, their column in a low window, and all of `main` on a phone.
    const notes = main?.querySelector('[data-notes]');
    for (const scroller of [main, notes, notes?.parentElement]) if (scroller) scroller.scrollTop = 0;
  });
</script>

<div class="frame">
  <header class="h-stack">
    <div class="title">
      <h1 class="truncate"><LessonText text={title} /></h1>
      <p class="text-s text-faint">
        {#if className?.current}<bdi class="text-strong" translate="no">{className.current}</bdi> ·{/if}
        <span lang="en">{setupNames.map((name) => `${name} · `).join('')}</span><Sentence text={facts} />
      </p>
    </div>
    <nav aria-label={t('views')}>{@render links?.()}</nav>
  </header>
  <div class="alerts">{@render alerts?.()}</div>
  <main class={sideKind} bind:this={main}>
    {#if sideKind !== 'full'}<div class="picture">{@render children()}</div>{/if}
    <div class="side">{@render side()}</div>
  </main>
  <footer>{@render footer()}</footer>
</div>

<style>
  .frame {
    --gutter: var(--space-5);
    --side: clamp(17rem, 30.5vw, 34rem);
    flex: 1;
    display: grid;
    grid-template: auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
    background: var(--surface);
  }
  header {
    justify-content: space-between;
    padding: var(--space-2) var(--gutter);
    border-bottom: 1px solid var(--line);
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-4);
    min-width: 0;
  }
  h1 {
    max-width: 100%;
    font-size: var(--text-m);
    line-height: 1.3;
  }
  nav {
    display: flex;
    flex: none;
    gap: var(--space-1);
  }
  .alerts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: 0 var(--gutter);
  }
  .alerts > :global(*) {
    margin-top: var(--space-2);
  }
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) var(--side);
    gap: var(--gutter);
    padding: var(--space-4) var(--gutter) var(--space-2);
  }
  .full {
    grid-template-columns: minmax(0, 1fr);
  }
  .picture,
  .side {
    /* Contains absolutely positioned screen-reader text, which would otherwise lengthen the page. */
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .panel {
    --side: min(28rem, 45vw);
  }
  footer {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    padding: var(--space-2) var(--gutter) calc(var(--space-2) + env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
  }
  @media (max-width: 75rem) {
    .frame {
      --gutter: var(--space-3);
    }
  }
  /* A 16:10 screen has more height than the wall's picture can use, so the notes get more of its width. */
  @media (min-width: 75rem) and (max-aspect-ratio: 17/10) {
    .frame {
      --side: min(36vw, 36rem);
    }
  }
  /* Upright, the picture and the notes scroll together between the header and the buttons. */
  @media (max-width: 64rem) and (orientation: portrait) {
    main {
      grid-template: max-content max-content / minmax(0, 1fr);
      gap: var(--space-2);
      padding-block: var(--space-2);
      overflow-y: auto;
    }
    .panel {
      grid-template-rows: max-content minmax(20rem, 1fr);
    }
    .full {
      grid-template-rows: minmax(0, 1fr);
    }
  }
  @media (max-width: 44rem) {
    /* A phone has no room for both. */
    main.panel {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    }
    .panel .picture {
      display: none;
    }
    h1 {
      font-size: var(--text-s);
    }
    p {
      font-size: var(--text-xs);
    }
    nav :global(.button) {
      min-height: 2.75rem;
      padding-inline: var(--space-2);
    }
  }
</style>
