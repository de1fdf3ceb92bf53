<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LevelProgress } from '#shared/practice/levels.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { arrowLeft } from '#client/src/ui/icons.ts';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';
  import LevelDots from './LevelDots.svelte';

  /** A page with a fixed header and fixed buttons. Only the middle scrolls, if the phone is too small for it. */
  type Props = {
    readonly title: string;
    readonly subtitle: string;
    readonly standing: LevelProgress | undefined;
    /** The header celebrates that the skill has just been finished. */
    readonly isFinish: boolean;
    /** Without them, the header has no arrow. */
    readonly backLabel?: string;
    readonly onback?: () => void;
    /** Changes whenever the buttons get another meaning. The second half of a double tap is then ignored. */
    readonly phase: string;
    readonly children: Snippet;
    readonly buttons: Snippet;
    main?: HTMLElement | undefined;
  };
  let {
    title,
    subtitle,
    standing,
    isFinish,
    backLabel,
    onback,
    phase,
    children,
    buttons,
    main = $bindable(),
  }: Props = $props();
</script>

<div class="frame">
  <header class={{ isFinish }}>
    <div class="h-stack gap-1">
      {#if onback !== undefined}
        <button
          class="centered text-accent"
          type="button"
          aria-label={backLabel}
          onclick={onback}
          {@attach guardTapsOnChange(() => phase)}
        >
          <Icon path={arrowLeft} />
        </button>
      {/if}
      <div class="titles">
        <h1>{title}</h1>
        <p class="h-stack text-xs text-soft">
          {subtitle}
          {#if standing !== undefined}
            <LevelDots level={standing.level} isFinished={standing.isFinished} />
          {/if}
        </p>
      </div>
    </div>
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (A keyboard must be able to scroll an example, which has no controls.) -->
  <main bind:this={main} tabindex="0"><div class="content v-stack contained">{@render children()}</div></main>
  <footer><div class="buttons" {@attach guardTapsOnChange(() => phase)}>{@render buttons()}</div></footer>
</div>

<style>
  .frame {
    --content-width: 34rem;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100vh;
    height: 100dvh;
  }
  header,
  footer {
    background: var(--surface);
  }
  header {
    border-bottom: 1px solid var(--line);
  }
  header.isFinish {
    background: var(--ok-tint);
  }
  .isFinish p {
    color: var(--ok);
    font-weight: 700;
  }
  footer {
    border-top: 1px solid var(--line);
  }
  header > div,
  .content,
  .buttons {
    max-width: var(--content-width);
    margin-inline: auto;
  }
  header button {
    flex: none;
    width: var(--target);
    height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    outline-offset: -3px;
  }
  .titles {
    min-width: 0;
    padding: 0.15rem var(--space-2) 0.15rem 0;
  }
  .titles:first-child {
    padding-left: var(--space-3);
  }
  h1 {
    font-size: var(--text-fit-m);
  }
  /* A shadow at the lower edge shows that there is more. At the end of the content, the first layer covers it. */
  main {
    position: relative;
    overflow-y: auto;
    background:
      linear-gradient(var(--ground), var(--ground)) bottom / 100% 1rem no-repeat local,
      linear-gradient(transparent, var(--cable)) bottom / 100% 0.75rem no-repeat;
    outline-offset: -3px;
  }
  .content {
    padding: var(--space-2) var(--space-3);
    font-size: var(--text-fit-s);
    line-height: 1.3;
  }
  .buttons {
    display: flex;
    gap: var(--space-2);
    padding: 0.4rem var(--space-3);
  }
  .buttons > :global(.button) {
    flex: 1 1 0;
    padding-inline: var(--space-2);
    font-size: min(1rem, 4.4vw);
  }
  /* On a large screen, the buttons follow the case instead of being far below it. */
  @media (min-width: 40rem) and (min-height: 48rem) {
    .frame {
      grid-template-rows: auto minmax(0, 41rem) auto;
      align-content: start;
    }
    .content {
      gap: var(--space-3);
      padding-top: var(--space-4);
      font-size: var(--text-m);
    }
    footer {
      border: 0;
      background: none;
    }
  }
</style>
