<script lang="ts">
  import { untrack } from 'svelte';
  import type { StudentRecord } from '#shared/wire/gradebook.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import { eraseStudent, fetchStudents } from '#client/src/net/students.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { guardTaps } from '#client/src/ui/tap-guard.ts';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import { withTick } from '#client/src/ui/ticked.ts';
  import { problemOf } from '../sign-in/problem.ts';
  import { t } from './messages.ts';
  import { recordText } from './record-text.ts';
  import { isSameStudent, relatedRecords } from './records.ts';

  /** Lists the records that may be one student's, erases the ticked ones, and says which remain. */
  type Props = {
    readonly room: OwnRoom;
    readonly chosen: StudentRecord;
    /** All records of the class. */
    readonly students: readonly StudentRecord[];
    readonly onclose: () => void;
  };
  const props: Props = $props();

  // A confirmation stays with the student for whom it was opened.
  const { room, chosen, students, onclose } = untrack(() => ({ ...props }));
  const records = relatedRecords(chosen, students);
  let ticked = $state(records.filter((record) => isSameStudent(chosen, record)).map(({ person }) => person));
  let isBusy = $state(false);
  let problem = $state<string | null>(null);
  let remaining = $state.raw<readonly StudentRecord[] | null>(null);
  let remainsOnDisk = $state(false);

  async function erase(): Promise<void> {
    isBusy = true;
    problem = null;
    try {
      for (const person of ticked) ({ remainsOnDisk } = await eraseStudent(room.code, room.secret, person));
      report(await fetchStudents(room.code, room.secret));
    } catch (error) {
      problem = problemOf(error);
    } finally {
      isBusy = false;
    }
  }

  /** The student may have joined again while the dialog was open. */
  function report(current: readonly StudentRecord[]): void {
    // Each reply numbers its rows from the start, so the chosen record has none in this one.
    const alike = relatedRecords({ ...chosen, row: -1 }, current).slice(1);
    const left = current.filter(
      (record) => alike.includes(record) || records.some(({ person }) => person === record.person),
    );
    if (left.length > 0 || remainsOnDisk) {
      remaining = left;
    } else {
      toasts.show(t('done', { name: chosen.name }), 'plain', null, chosen.name);
      onclose();
    }
  }

  const title = $derived.by(() => {
    if (remaining === null) return t('title');
    return t(remaining.length > 0 ? 'partly.title' : 'onDisk.title');
  });
</script>

<Dialog open {title} {onclose}>
  {#if remaining === null}
    <p>{t('text')}</p>
    {#if records.length > 1}<p class="text-s text-soft">{t('several')}</p>{/if}
    <div role="group" aria-label={t('records')}>
      {#each records as record (record.person)}
        <label class="h-stack break-anywhere" translate="no">
          <input
            type="checkbox"
            value={record.person}
            disabled={isBusy}
            bind:checked={
              () => ticked.includes(record.person),
              (isTicked) => (ticked = withTick(ticked, record.person, isTicked))
            }
          />
          {recordText(record)}
        </label>
      {/each}
    </div>
    {#if problem !== null}<p class="text-fail" role="alert">{problem}</p>{/if}
    <div class="buttons h-wrap" {@attach guardTaps}>
      <Button disabled={isBusy} onclick={onclose}>{t('cancel')}</Button>
      <Button tone="danger" disabled={isBusy || ticked.length === 0} onclick={() => void erase()}>
        {t('confirm', { count: ticked.length })}
      </Button>
    </div>
  {:else}
    <div class="v-stack contained" role="alert">
      {#if remaining.length > 0}<p>{t('partly.text', { count: ticked.length })}</p>{/if}
      {#each remaining as record (record.person)}
        <p class="text-strong break-anywhere" translate="no">{recordText(record)}</p>
      {/each}
      {#if remainsOnDisk}<p>{t('onDisk.text')}</p>{/if}
    </div>
    <div class="buttons h-wrap" {@attach guardTaps}><Button onclick={onclose}>{t('close')}</Button></div>
  {/if}
</Dialog>

<style>
  label {
    min-height: var(--target);
  }
  input {
    flex: none;
  }
  .buttons {
    justify-content: flex-end;
  }
</style>
