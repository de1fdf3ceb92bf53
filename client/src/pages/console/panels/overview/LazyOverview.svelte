<script lang="ts">
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from '../plan/messages.ts';

  /** Loads the overview when it is opened. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const load = () => retryLoad(() => import('./Overview.svelte'));
</script>

{#if classroom.overlay === 'overview'}
  {#await load() then { default: Overview }}
    <Overview {classroom} />
  {:catch}
    <Dialog title={t('overview')} open onclose={() => classroom.setOverlay('overview', false)}>
      <LoadFailed />
    </Dialog>
  {/await}
{/if}
