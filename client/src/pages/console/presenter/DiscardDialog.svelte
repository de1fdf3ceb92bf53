<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { presenterWords } from './words.ts';

  /** Asks before a lesson in progress is abandoned. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const t = presenterWords.discard;
  const controls = $derived(classroom.lessonControls);
  const kind = $derived(controls.discarding?.kind ?? 'restart');

  /** The second half of a double click on whatever opened this dialog is not an answer. */
  function confirm({ detail }: MouseEvent): void {
    if (detail < 2) controls.answerDiscard(true);
  }
</script>

<Dialog
  title={t.title[kind]}
  bind:open={() => controls.discarding !== null, () => controls.answerDiscard(false)}
>
  <p>{t.text(classroom.slide?.lesson.title ?? '')}</p>
  <div>
    <Button onclick={() => controls.answerDiscard(false)}>{t.cancel}</Button>
    <Button tone="danger" onclick={confirm}>{t.confirm[kind]}</Button>
  </div>
</Dialog>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
