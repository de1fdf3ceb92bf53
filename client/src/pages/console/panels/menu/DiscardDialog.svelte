<script lang="ts">
  import ConfirmEnding from './ConfirmEnding.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** Asks before a lesson in progress is abandoned. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const controls = $derived(classroom.lessonControls);
  const kind = $derived(controls.discarding?.kind ?? 'restart');
</script>

<Dialog
  title={t(`discard.title.${kind}`)}
  bind:open={() => controls.discarding !== null, () => controls.answerDiscard(false)}
>
  <p>
    <LessonText text={t('discard.text', { title: classroom.slide?.lesson.title ?? '' })} inline />
  </p>
  <ConfirmEnding
    labels={{ cancel: t('discard.cancel'), confirm: t(`discard.confirm.${kind}`) }}
    oncancel={() => controls.answerDiscard(false)}
    onconfirm={() => controls.answerDiscard(true)}
  />
</Dialog>
