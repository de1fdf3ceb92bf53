<script lang="ts">
  import { common } from '../../text/common.ts';
  import StudentIdForm from './join/StudentIdForm.svelte';
  import { later as t } from './later-words.ts';
  import type { StudentState } from './student-state.svelte.ts';
  import { voteWords } from './question/words.ts';
  import Button from '../../ui/Button.svelte';
  import ConfirmButton from '../../ui/ConfirmButton.svelte';
  import { writeStorage } from '../../ui/storage.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import { isSolo } from '../../ui/site.ts';
  import ThemeSwitch from '../../ui/ThemeSwitch.svelte';
  import { announce } from '../../ui/announce.svelte.ts';

  /** Settings of the person rather than of the node. */
  type Props = {
    open: boolean;
    readonly student: StudentState;
    readonly awake: boolean;
    readonly onpredictions: () => void;
  };
  let { open = $bindable(), student, awake, onpredictions }: Props = $props();

  type Exit = 'leave' | 'switch' | 'erase';

  let name = $state('');
  let error = $state<string | null>(null);
  let failure = $state.raw<{ readonly exit: Exit; readonly text: string } | null>(null);

  $effect(() => {
    if (!open) return;
    name = student.seat.summary?.name ?? '';
    error = null;
    failure = null;
  });

  async function rename(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const answer = await student.rename(name);
    if (!answer.ok) {
      error = common.refusal[answer.code];
      return;
    }
    open = false;
    announce(t.renamed(answer.name));
  }

  function showPredictions(): void {
    open = false;
    onpredictions();
  }

  async function leave(exit: Exit): Promise<void> {
    // The join form must not offer this name and ID to the next person.
    if (exit !== 'leave') for (const key of ['name', 'student-id']) writeStorage(key, null);
    const answer = await student.leave({ keepMarks: exit !== 'erase' });
    if (!answer.ok) failure = { exit, text: common.refusal[answer.code] };
  }
</script>

<Dialog bind:open title={t.menuTitle}>
  {#if !isSolo}
    <div class="switch">
      <p class="hint">{t.switchText(student.seat.summary?.name ?? '')}</p>
      <Button onclick={() => leave('switch')}>{t.switchStudent}</Button>
      {#if failure?.exit === 'switch'}<p role="alert">{failure.text}</p>{/if}
    </div>
  {/if}
  <Button onclick={showPredictions}>{voteWords.predictions}</Button>
  <form onsubmit={rename}>
    <Field label={t.rename} bind:value={name} {error} autocomplete="nickname" maxlength={100}>
      {#snippet aside()}<Button type="submit">{t.renameDo}</Button>{/snippet}
    </Field>
  </form>
  {#if !isSolo}<StudentIdForm {student} />{/if}
  <ThemeSwitch />
  {#if !awake}<p class="hint">{t.keepAwake}</p>{/if}
  <div class="leave">
    <p class="hint">{t.leaveText}</p>
    <Button onclick={() => leave('leave')}>{t.leave}</Button>
    {#if failure !== null && failure.exit !== 'switch'}<p role="alert">{failure.text}</p>{/if}
    {#if !isSolo}<ConfirmButton words={t.erase} onconfirm={() => void leave('erase')} />{/if}
  </div>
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
  .switch,
  .leave {
    display: grid;
    gap: var(--space-2);
  }
  .leave {
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
