<script lang="ts">
  import { onMount } from 'svelte';
  import { STUDENT_ID_MAX } from '#shared/wire/event.ts';
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { t as joinText } from '#client/src/text/join/messages.ts';
  import { failureText } from '#client/src/text/refusals/refusal-text.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import { t as phoneText } from '../messages.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';

  /** Lets a student who has already joined add, correct or delete their ID. */
  let { student, hint }: { readonly student: StudentState; readonly hint?: string } = $props();

  let studentId = $state('');
  let error = $state<string | null>(null);
  let status = $state('');

  onMount(async () => {
    const answer = await student.identify();
    if (answer.ok && studentId === '') studentId = answer.studentId;
  });

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    status = '';
    const answer = await student.identify(studentId);
    error = answer.ok ? null : failureText(answer);
    if (!answer.ok) return;
    browserStudent.remember({ studentId: answer.studentId });
    status =
      answer.studentId === ''
        ? phoneText('studentId.deleted')
        : phoneText('studentId.saved', { id: answer.studentId });
  }
</script>

<form onsubmit={save}>
  <Field
    label={joinText('studentId')}
    hint={hint ?? phoneText('studentId.hint')}
    bind:value={studentId}
    {error}
    autocomplete="off"
    autocapitalize="none"
    spellcheck="false"
    maxlength={STUDENT_ID_MAX}
  >
    {#snippet aside()}<Button type="submit">{phoneText('studentId.save')}</Button>{/snippet}
  </Field>
  <p class="text-s text-strong break-anywhere" aria-live="polite">{status}</p>
</form>
