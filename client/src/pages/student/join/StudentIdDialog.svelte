<script lang="ts">
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { t } from '#client/src/text/join/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { guardTaps } from '#client/src/ui/tap-guard.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import StudentIdForm from './StudentIdForm.svelte';

  /** Asks a student who joined before their teacher began to ask for IDs. */
  const { student, onclose }: { readonly student: StudentState; readonly onclose: () => void } = $props();

  function decline(): void {
    browserStudent.noteNoId();
    onclose();
  }
</script>

<Dialog open title={t('idWanted')} {onclose}>
  <div class="v-stack contained gap-3" {@attach guardTaps}>
    <StudentIdForm {student} hint={t('wantedIdHint')} />
    <Button wide onclick={decline}>{t('noId')}</Button>
  </div>
</Dialog>
