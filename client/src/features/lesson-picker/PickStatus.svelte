<script lang="ts">
  /** Says that a chosen lesson is being opened, or why it was refused. */
  let { pick }: { readonly pick: { readonly kind: 'busy' | 'refused'; readonly text: string } } = $props();

  /** A file can be dropped far below the file chooser. */
  function reveal(element: HTMLElement): void {
    element.scrollIntoView({ block: 'nearest' });
  }
</script>

{#if pick.kind === 'busy'}
  <p class="text-strong break-anywhere callout text-s" role="status" {@attach reveal}>
    <progress aria-hidden="true"></progress>
    {pick.text}
  </p>
{:else}
  <p class="refused text-strong break-anywhere callout text-s" role="alert" {@attach reveal}>{pick.text}</p>
{/if}

<style>
  p {
    flex: 1 0 100%;
    min-width: 0;
    max-width: 100%;
    background: var(--pending-tint);
  }
  progress {
    width: 3rem;
    margin-right: var(--space-2);
    accent-color: var(--accent);
  }
  .refused {
    background: var(--fail-tint);
    color: var(--fail);
  }
</style>
