<script lang="ts">
  import type { Snippet } from 'svelte';
  import SiteHeader from './SiteHeader.svelte';

  /** The frame of a page: the site's header, and a narrow or wide column below it. */
  type Props = {
    readonly title: string;
    readonly wide?: boolean;
    /** False on a student's way into a class, where other pages would only distract. */
    readonly hasNavigation?: boolean;
    /** Shown at the right of the header. */
    readonly links?: Snippet;
    readonly children: Snippet;
  };
  let { title, wide = false, hasNavigation = true, links, children }: Props = $props();
</script>

<svelte:head>
  <title>{title}</title>
</svelte:head>

<div class={['page', { narrow: !hasNavigation }]}>
  <SiteHeader {hasNavigation} children={links} />
  <main class={{ narrow: !wide }}>{@render children()}</main>
</div>

<style>
  .page {
    max-width: 78rem;
    margin: 0 auto;
    padding: calc(var(--space-4) + env(safe-area-inset-top)) var(--space-4) var(--space-6);
  }
  .narrow {
    max-width: 28rem;
    margin-inline: auto;
  }
</style>
