<script lang="ts">
  import type { Snippet } from 'svelte';
  import { learnerStorage } from '#client/src/features/browser-data/learner-storage.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { guardTaps } from '#client/src/ui/tap-guard.ts';
  import type { BackControl } from '#client/src/ui/back-control.ts';
  import WorkspaceBar from '#client/src/ui/WorkspaceBar.svelte';
  import { t } from './messages.ts';

  /** A page between the parts of the course. Its large button is where a part has its own. */
  type Props = {
    readonly title: string;
    readonly detail?: string | undefined;
    readonly back: BackControl;
    readonly children: Snippet;
    readonly buttons: Snippet;
  };
  const { title, detail, back, children, buttons }: Props = $props();
</script>

<svelte:head>
  <title>{title} · {PRODUCT_NAME}</title>
</svelte:head>

<div class="frame">
  <WorkspaceBar {title} {detail} {back} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <main tabindex="0" data-scrolls>
    <div class="v-stack contained gap-3">
      {#if !learnerStorage.isKept}<p class="callout tint-info text-s" role="alert">{t('notKept')}</p>{/if}
      {@render children()}
    </div>
  </main>
  <footer {@attach guardTaps}>{@render buttons()}</footer>
</div>

<style>
  .frame {
    --side: max(var(--space-3), (100vw - 36rem) / 2);
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100vh;
    height: 100dvh;
    background: var(--ground);
  }
  main {
    padding: clamp(var(--space-3), 3vh, var(--space-7)) var(--side);
    overflow: hidden auto;
    outline-offset: -3px;
    overflow-wrap: break-word;
  }
  main :global(h2) {
    font-size: var(--text-xl);
    line-height: 1.2;
  }
  footer {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-2) var(--side) calc(var(--space-2) + env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  footer > :global(:not(:last-child)) {
    flex: none;
    padding-inline: var(--space-3);
  }
</style>
