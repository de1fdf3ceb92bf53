<script lang="ts">
  import { untrack } from 'svelte';
  import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { t as summaryText } from './text/messages.ts';
  import type { Run } from './script-from-run.ts';
  import { t } from './messages.ts';

  /** The "Make this a lesson" button. `load` gives the whole run so far, or null if it cannot be had. */
  type Props = { readonly load: () => Promise<Run | null> };
  let { load }: Props = $props();

  let open = $state(false);

  closeOnBack(
    () => open,
    () => (open = false),
  );

  /** Called each time the dialog opens. The run is a snapshot, so later entries must not reload it. */
  const prepare = () => Promise.all([import('./RunSummary.svelte'), untrack(load)]);
</script>

<Button onclick={() => (open = true)}>{t('make')}</Button>

<Dialog title={t('make')} bind:open>
  <div lang="en" style:display="contents">
    {#await prepare()}
      <p role="status">{summaryText('preparing')}</p>
    {:then [{ default: RunSummary }, run]}
      {#if run === null}
        <p role="alert">{summaryText('failed')}</p>
      {:else}
        <svelte:boundary>
          <RunSummary {run} />
          {#snippet failed(error)}
            <p role="alert">
              {summaryText('impossible', { reason: error instanceof Error ? error.message : '' })}
            </p>
          {/snippet}
        </svelte:boundary>
      {/if}
    {:catch}
      <p role="alert">{summaryText('failed')}</p>
    {/await}
  </div>
</Dialog>
