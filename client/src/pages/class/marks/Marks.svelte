<script lang="ts">
  import { onMount } from 'svelte';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { ClassMarks } from './class-marks.svelte.ts';
  import QuestionPanel from './column/QuestionPanel.svelte';
  import MarksGrid from './MarksGrid.svelte';
  import { t } from './messages.ts';
  import Notices from './Notices.svelte';
  import StudentPanel from './row/StudentPanel.svelte';
  import SaveStatus from './SaveStatus.svelte';
  import type { Selection } from './table-layout.ts';
  import Toolbar from './Toolbar.svelte';

  /** A class's marks, which the teacher reads, corrects and exports. They have names, so this needs the secret. */
  type Props = {
    readonly room: OwnRoom;
    readonly asksStudentIds?: boolean;
    readonly oncorrected?: () => void;
  };
  const { room, asksStudentIds = false, oncorrected }: Props = $props();

  const marks = $derived(new ClassMarks(room, () => oncorrected?.()));
  const { table } = $derived(marks);
  let selection = $state.raw<Selection | null>(null);
  const column = $derived(table?.columns.find(({ number }) => number === selection?.question));
  const row = $derived(table?.rows.find(({ records }) => records.includes(selection?.person ?? '')));
  const hasPanel = $derived(column !== undefined || row !== undefined);

  onMount(() => void marks.load());

  function select(selected: Selection | null): void {
    selection = selected;
    marks.forgetOutcome();
  }

  /** The teacher may have taught on in another tab. */
  function refresh(): void {
    if (!document.hidden && !marks.isBusy) void marks.load();
  }
</script>

<svelte:document onvisibilitychange={refresh} />

<div class="v-stack contained gap-3">
  {#if marks.parts.length > 0}<Toolbar {marks} />{/if}
  {#if marks.loadProblem !== null}
    <p role="alert" lang="en">{marks.loadProblem}</p>
    <div><Button onclick={() => void marks.load()}>{common('tryAgain')}</Button></div>
  {/if}
  {#if !hasPanel}<SaveStatus {marks} />{/if}
  {#if table === null}
    {#if marks.loadProblem === null}<p>{common('loading')}</p>{/if}
  {:else if marks.parts.length === 0}
    <p class="text-soft">{t('none')}</p>
  {:else}
    <div class="workspace">
      <div class="sheet card">
        <MarksGrid
          {table}
          {asksStudentIds}
          question={column?.number}
          person={row?.person}
          onselect={select}
        />
        <Notices {marks} {table} onselect={select} />
      </div>
      {#if column !== undefined}
        {#key column.number}<QuestionPanel {marks} {table} {column} onclose={() => select(null)} />{/key}
      {:else if row !== undefined}
        {#key row.person}<StudentPanel {marks} {table} {row} onselect={select} />{/key}
      {/if}
    </div>
  {/if}
</div>

<style>
  .workspace {
    --height: calc(100dvh - 1rem);
    display: flex;
    gap: var(--space-3);
    align-items: start;
  }
  .sheet {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    padding: 0;
    overflow: hidden;
  }
  @media (min-width: 60rem) and (min-height: 40rem) {
    .workspace {
      --height: max(29rem, 100dvh - 18.5rem);
    }
    /* The legend and the notices stay in view too, where the window has room for them. */
    .sheet {
      max-height: var(--height);
    }
  }
</style>
