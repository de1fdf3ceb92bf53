<script lang="ts">
  import { onMount } from 'svelte';
  import type { StudentRecord } from '#shared/wire/gradebook.ts';
  import EraseDialog from '#client/src/features/erase-student/EraseDialog.svelte';
  import { t } from '#client/src/features/erase-student/messages.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import { fetchStudents } from '#client/src/net/students.ts';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import type { SeatedStudent } from '../../state/roster.ts';

  /** Finds the record of the student at a seat, and asks whether to erase them. */
  type Props = { readonly room: OwnRoom; readonly student: SeatedStudent; readonly onclose: () => void };
  const { room, student, onclose }: Props = $props();

  let found = $state.raw<{ chosen: StudentRecord; students: StudentRecord[] } | null>(null);

  onMount(() => void find(student).catch((error: unknown) => fail(problemOf(error))));

  async function find({ cluster, node, name, person }: SeatedStudent): Promise<void> {
    const students = await fetchStudents(room.code, room.secret);
    const chosen = students.find((record) =>
      person === undefined
        ? record.seat?.cluster === cluster && record.seat.node === node && record.name === name
        : record.person === person,
    );
    if (chosen === undefined) fail(t('left'));
    else found = { chosen, students };
  }

  function fail(text: string): void {
    toasts.show(text, 'fail');
    onclose();
  }
</script>

{#if found !== null}<EraseDialog {room} {...found} {onclose} />{/if}
