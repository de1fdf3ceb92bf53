<script lang="ts">
  import { t as common } from '../../../text/messages.ts';
  import { closeOnBack } from '../../../ui/back-button.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import { ownJourneys } from '../node/cards.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import { t } from './messages.ts';

  /** Opens the student's own requests in slow motion, on any board. */
  const { student }: { readonly student: StudentState } = $props();

  let isOpen = $state(false);

  closeOnBack(
    () => isOpen,
    () => (isOpen = false),
  );
</script>

{#if !student.ended}<Button onclick={() => (isOpen = true)}>{t('slowMotion')}</Button>{/if}
{#if isOpen}
  <Dialog bind:open={isOpen} title={t('slowMotion')} wide>
    {#await ownJourneys()}
      <p>{common('loading')}</p>
    {:then { default: OwnJourneys }}
      <OwnJourneys load={(request) => student.journey(request)} ondone={() => (isOpen = false)} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  </Dialog>
{/if}
