<script lang="ts">
  import Dialog from '#client/src/ui/Dialog.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import ConfirmEnding from '../menu/ConfirmEnding.svelte';
  import { t } from './messages.ts';

  /** Asks before the wall shows the earlier answer to what the class is repeating. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { sequence } = $derived(classroom);
</script>

<Dialog
  title={t('spoiler.title')}
  bind:open={() => sequence.confirming !== null, () => sequence.answerConfirmation(false)}
>
  <p>{t('spoiler.text')}</p>
  <ConfirmEnding
    labels={{ cancel: t('spoiler.cancel'), confirm: t('spoiler.confirm') }}
    oncancel={() => sequence.answerConfirmation(false)}
    onconfirm={() => sequence.answerConfirmation(true)}
  />
</Dialog>
