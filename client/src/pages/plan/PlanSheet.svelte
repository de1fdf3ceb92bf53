<script lang="ts">
  import type { Snippet } from 'svelte';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Page from '#client/src/ui/Page.svelte';

  /** The page around a plan. On paper it has no navigation or buttons. */
  type Props = {
    readonly eyebrow: string;
    readonly title: string;
    readonly goal: string | null;
    readonly actions: Snippet;
    readonly children: Snippet;
  };
  const { eyebrow, title, goal, actions, children }: Props = $props();
</script>

<Page title="{title} · {PRODUCT_NAME}" wide>
  <article class="teaching-plan v-stack contained gap-3">
    <header class="h-wrap gap-3">
      <div class="break-anywhere">
        <p class="text-s text-strong text-accent">{eyebrow}</p>
        <h1><bdi>{title}</bdi></h1>
      </div>
      <div class="actions h-wrap">{@render actions()}</div>
    </header>
    {#if goal !== null}<p class="goal">{goal}</p>{/if}
    {@render children()}
  </article>
</Page>

<style>
  header {
    align-items: center;
    justify-content: space-between;
  }
  h1 {
    font-size: var(--text-2xl);
  }
  .goal {
    max-width: 54rem;
  }
  @page plan {
    margin: 10mm;
  }
  @media print {
    :global(html):has(.teaching-plan) {
      background: none;
      font-size: 8.5pt;
      line-height: 1.22;
      page: plan;
      print-color-adjust: exact;
    }
    :global(:is(body, #app .page)):has(.teaching-plan) {
      max-width: none;
      min-height: 0;
      padding: 0;
      line-height: inherit;
    }
    :global(.page):has(.teaching-plan) > :global(header),
    .actions {
      display: none;
    }
    .teaching-plan {
      display: block;
    }
    .teaching-plan > :global(.card) {
      margin-top: 0.5em;
      padding: 0;
      border: 0;
      background: none;
    }
  }
</style>
