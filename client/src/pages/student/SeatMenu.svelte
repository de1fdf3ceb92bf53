<script lang="ts">
  import { common } from '../../text/common.ts';
  import StudentIdForm from './join/StudentIdForm.svelte';
  import { later as t } from './later-words.ts';
  import type { StudentState } from './student-state.svelte.ts';
  import { voteWords } from './question/words.ts';
  import Button from '../../ui/Button.svelte';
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

  let name = $state('');
  let error = $state<string | null>(null);

  $effect(() => {
    if (!open) return;
    name = student.seat.summary?.name ?? '';
    error = null;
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

  async function leave(): Promise<void> {
    const answer = await student.leave();
    if (!answer.ok) error = common.refusal[answer.code];
  }
</script>

<Dialog bind:open title={t.menuTitle}>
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
    <Button tone="danger" onclick={leave}>{t.leave}</Button>
  </div>
</Dialog>

<style>
  .hint {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .leave {
    display: grid;
    gap: var(--space-2);
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
