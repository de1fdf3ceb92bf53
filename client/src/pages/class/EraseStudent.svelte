<script lang="ts">
  import type { StudentRecord } from '#shared/wire/gradebook.ts';
  import EraseDialog from '#client/src/features/erase-student/EraseDialog.svelte';
  import { t as eraseText } from '#client/src/features/erase-student/messages.ts';
  import { recordText } from '#client/src/features/erase-student/record-text.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { fetchStudents } from '#client/src/net/students.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import { t } from './messages.ts';

  /** Erases one student, whether or not they are still in the class. */
  type Props = { readonly code: string; readonly secret: string; readonly onerased: () => void };
  let { code, secret, onerased }: Props = $props();

  let isOpen = $state(false);
  let isConfirming = $state(false);
  let students = $state.raw<readonly StudentRecord[]>([]);
  let chosen = $state.raw<StudentRecord | null>(null);
  const showError = (error: unknown): void => toasts.show(problemOf(error), 'fail');

  async function open(): Promise<void> {
    students = (await fetchStudents(code, secret)).sort((a, b) => a.name.localeCompare(b.name));
    chosen = null;
    if (students.length === 0) toasts.show(t('erase.nobody'));
    else isOpen = true;
  }

  function confirm(): void {
    isOpen = false;
    isConfirming = true;
  }

  /** The dialog may have erased some records before it failed, or was cancelled. */
  function close(): void {
    isConfirming = false;
    onerased();
  }
</script>

<Button aria-haspopup="dialog" onclick={() => void open().catch(showError)}>{t('erase.title')}</Button>
<Dialog title={t('erase.title')} bind:open={isOpen}>
  <label class="v-stack contained gap-1 text-strong">
    {t('erase.label')}
    <select bind:value={chosen}>
      <option value={null} disabled>{t('erase.choose')}</option>
      {#each students as student (student.person)}
        <option value={student} translate="no">{recordText(student)}</option>
      {/each}
    </select>
  </label>
  <Button tone="danger" disabled={chosen === null} onclick={confirm}>{eraseText('open')}</Button>
</Dialog>
{#if isConfirming && chosen !== null}
  <EraseDialog room={{ code, secret }} {chosen} {students} onclose={close} />
{/if}
