<script lang="ts">
  import { failureText } from '../../../text/refusals/refusal-text.ts';
  import StudentIdForm from '../join/StudentIdForm.svelte';
  import { t } from '../messages.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import { writeStorage } from '../../../ui/storage.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import Field from '../../../ui/Field.svelte';
  import LanguageChooser from '../../../ui/LanguageChooser.svelte';
  import { isSolo } from '../../../ui/site.ts';
  import ThemeSwitch from '../../../ui/ThemeSwitch.svelte';
  import { announce } from '../../../ui/announce.svelte.ts';
  import Sentence from '../../../ui/Sentence.svelte';

  /** Settings of the person rather than of the node. */
  type Props = {
    open: boolean;
    readonly student: StudentState;
    readonly awake: boolean;
    readonly onclass: () => void;
  };
  let { open = $bindable(), student, awake, onclass }: Props = $props();

  const eraseWords = $derived({
    open: t('erase.open'),
    title: t('erase.title'),
    text: t('erase.text'),
    cancel: t('erase.cancel'),
    confirm: t('erase.confirm'),
  });

  let name = $state('');
  let error = $state<string | null>(null);
  let leaveError = $state<string | null>(null);

  $effect(() => {
    if (!open) return;
    name = student.seat.summary?.name ?? '';
    error = null;
    leaveError = null;
  });

  async function rename(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const answer = await student.rename(name);
    if (!answer.ok) {
      error = failureText(answer);
      return;
    }
    open = false;
    announce(t('renamed', { name: answer.name }));
  }

  function showClass(): void {
    open = false;
    onclass();
  }

  async function leave(exit: 'leave' | 'switch' | 'erase'): Promise<void> {
    // The join form must not offer this name and ID to the next person.
    if (exit !== 'leave') for (const key of ['name', 'student-id']) writeStorage(key, null);
    const answer = await student.leave({ keepMarks: exit !== 'erase' });
    if (!answer.ok) leaveError = failureText(answer);
  }
</script>

<Dialog bind:open title={t('menuTitle')}>
  <Button onclick={showClass}>{t('myClass')}</Button>
  <form onsubmit={rename}>
    <Field label={t('rename')} bind:value={name} {error} autocomplete="nickname" maxlength={100}>
      {#snippet aside()}<Button type="submit">{t('renameDo')}</Button>{/snippet}
    </Field>
  </form>
  {#if !isSolo}<StudentIdForm {student} />{/if}
  <div class="leave">
    {#if !isSolo}
      <p class="hint">
        <Sentence parts={t.parts('switchText', { name: student.seat.summary?.name ?? '' })} />
      </p>
      <Button onclick={() => leave('switch')}>{t('switchStudent')}</Button>
    {/if}
    {#if leaveError !== null}<p role="alert">{leaveError}</p>{/if}
    <p class="hint">{t('leaveText')} {isSolo ? '' : t('marksKept')}</p>
    <Button onclick={() => leave('leave')}>{t('leave')}</Button>
    {#if !isSolo}<ConfirmButton words={eraseWords} onconfirm={() => void leave('erase')} />{/if}
  </div>
  {#if !isSolo}<LanguageChooser />{/if}
  <ThemeSwitch />
  {#if !awake}<p class="hint">{t('keepAwake')}</p>{/if}
</Dialog>

<style>
  .hint {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  [role='alert'] {
    color: var(--fail);
    font-weight: 600;
  }
  .leave {
    display: grid;
    gap: var(--space-2);
    padding-block: var(--space-4);
    border-block: 1px solid var(--line);
  }
</style>
