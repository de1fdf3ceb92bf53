<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { guardTaps } from '#client/src/ui/tap-guard.ts';
  import { browserStudent } from '../browser-data/browser-student.svelte.ts';
  import ClearButton from './ClearButton.svelte';
  import { t } from './messages.ts';

  /** Asks somebody who joins under a new name whose browser this is. Guessing would either expose or delete their work. */
  type Props = { open: boolean; readonly onanswer: (who: 'same' | 'other') => void };
  let { open = $bindable(), onanswer }: Props = $props();

  const { name } = browserStudent.identity;

  function answer(who: 'same' | 'other'): void {
    if (who === 'other') browserStudent.takeOver();
    open = false;
    onanswer(who);
  }
</script>

<Dialog bind:open title={t('takeover.title')}>
  <p class="break-anywhere">
    {#if name !== ''}
      <b><Sentence parts={t.parts('takeover.last', { name })} /></b>
    {/if}
    {t('takeover.text')}
  </p>
  <div class="v-stack contained" {@attach guardTaps}>
    <Button wide onclick={() => answer('same')}>{t('takeover.same')}</Button>
    <ClearButton label={t('takeover.other')} deletesHomework onconfirm={() => answer('other')} />
  </div>
</Dialog>
