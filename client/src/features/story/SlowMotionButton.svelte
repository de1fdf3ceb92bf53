<script lang="ts">
  import type { JourneyLoader } from '../../net/story.ts';
  import { withTranslation } from '../../net/with-translation.ts';
  import { t as common } from '../../text/messages.ts';
  import { closeOnBack } from '../../ui/back-button.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { t } from './messages.ts';

  /** Opens the reader's own requests of one chapter in slow motion. */
  const { load }: { readonly load: JourneyLoader } = $props();

  const loadScreen = () => withTranslation('slow-motion', () => import('../slow-motion/OwnJourneys.svelte'));
  let isOpen = $state(false);

  closeOnBack(
    () => isOpen,
    () => (isOpen = false),
  );
</script>

<div><Button onclick={() => (isOpen = true)}>{t('slowMotion')}</Button></div>
{#if isOpen}
  <Dialog bind:open={isOpen} title={t('slowMotion')} wide>
    {#await loadScreen()}
      <p>{common('loading')}</p>
    {:then { default: OwnJourneys }}
      <OwnJourneys {load} ondone={() => (isOpen = false)} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  </Dialog>
{/if}
