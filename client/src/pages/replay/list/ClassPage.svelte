<script lang="ts">
  import { onMount } from 'svelte';
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import { problemOf } from '../../../features/sign-in/problem.ts';
  import RecoverLink from '../../../features/sign-in/RecoverLink.svelte';
  import { deleteClass, fetchClass, listRecordingsOf } from '../../../net/classes.ts';
  import { deleteRecording, ownRoomOf } from '../../../net/recordings.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import { toasts } from '../../../ui/toast-list.svelte.ts';
  import ClassFacts from './ClassFacts.svelte';
  import ClassRecordings from './ClassRecordings.svelte';
  import ClassResults from './ClassResults.svelte';
  import ClassSettings from './ClassSettings.svelte';
  import { PagedList } from './paged-list.svelte.ts';
  import ShowMore from './ShowMore.svelte';
  import { listWords as words } from './words.ts';

  /** One stored class: its recordings and, in its instructor's browser, its settings and results. */
  let { id, ondeleted }: { readonly id: string; readonly ondeleted: () => void } = $props();

  type Room = { readonly code: string; readonly secret: string };
  type Deletion = { readonly title: string; readonly text: string; readonly run: () => Promise<void> };

  let summary = $state.raw<ClassSummary | null>(null);
  let room = $state.raw<Room | null>(null);
  let problem = $state<string | null>(null);
  let isRecovered = $state(false);
  let asking = $state.raw<Deletion | null>(null);
  const list = new PagedList((after) => listRecordingsOf(id, after));

  onMount(() => void load());

  async function load(): Promise<void> {
    problem = null;
    try {
      [summary, room] = await Promise.all([fetchClass(id), ownRoomOf(id)]);
      await list.loadMore();
    } catch (error) {
      problem = problemOf(error);
    }
  }

  function onrecovered(recovered: Room): void {
    room = recovered;
    isRecovered = true;
  }

  function askAboutClass(known: ClassSummary, { secret }: Room): void {
    const run = async (): Promise<void> => {
      await deleteClass(id, secret);
      toasts.show(words.removed(words.className(known)), 'ok');
      ondeleted();
    };
    asking = { title: words.removeClassAsk, text: words.removeClassText(known), run };
  }

  function askAboutRecording(recording: string, known: ClassSummary, own: Room): void {
    // The last recording takes the names and votes with it.
    if (known.recordings === 1) return askAboutClass(known, own);
    const run = async (): Promise<void> => {
      await deleteRecording(recording, own.secret);
      list.remove(recording);
      toasts.show(words.removed(recording), 'ok');
      summary = await fetchClass(id);
    };
    asking = { title: words.removeAsk, text: words.removeText(recording), run };
  }

  function confirm(): void {
    const deletion = asking;
    asking = null;
    deletion?.run().catch((error: unknown) => toasts.show(problemOf(error), 'fail'));
  }
</script>

<div class="head">
  <a href={pathOf({ name: 'recordings' })}>{words.allClasses}</a>
  <h1><bdi>{summary === null ? words.title : words.className(summary)}</bdi></h1>
  {#if summary !== null}<ClassFacts {summary} />{/if}
</div>
{#if problem !== null}
  <p role="alert">{problem}</p>
  <div><Button onclick={load}>{words.tryAgain}</Button></div>
{:else if summary === null}
  <p>{words.loading}</p>
{:else}
  {@const known = summary}
  {@const own = room}
  {#if own !== null}
    <div class="manage v-stack gap-4">
      <ClassSettings {summary} secret={own.secret} onchanged={(changed) => (summary = changed)} />
      <ClassResults {id} {...own} {isRecovered} ondelete={() => askAboutClass(known, own)} />
    </div>
  {/if}
  <ClassRecordings
    recordings={list.items}
    ondelete={own === null ? null : (recording) => askAboutRecording(recording, known, own)}
  />
  <ShowMore {list} />
  {#if own === null}
    <div class="stranger v-stack text-soft">
      <p>{words.notYours}</p>
      <RecoverLink classId={() => id} {onrecovered} />
    </div>
  {/if}
{/if}

{#if asking !== null}
  <Dialog title={asking.title} open onclose={() => (asking = null)}>
    <p>{asking.text}</p>
    <Button tone="danger" onclick={confirm}>{words.remove}</Button>
  </Dialog>
{/if}

<style>
  .head a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-weight: 600;
  }
  h1 {
    margin-bottom: var(--space-2);
    overflow-wrap: anywhere;
  }
  .manage {
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
  }
  .stranger {
    justify-items: start;
  }
</style>
