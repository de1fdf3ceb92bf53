<script lang="ts">
  import { onMount } from 'svelte';
  import { READY_SETUPS } from '#shared/boards/boards.ts';
  import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
  import { isActChapter } from '#shared/story/chapter-scope.ts';
  import type { Chapter } from '#shared/story/model.ts';
  import type { ClassSummary, ListedRecording } from '#shared/wire/class-list.ts';
  import { withWhatIf } from '#client/src/features/boards/canvas/what-if/result-text.ts';
  import { roundTitle } from '#client/src/features/round/round-title.ts';
  import { fetchClass, listRecordingsOf } from '#client/src/net/classes.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import ConfirmDeletion from './ConfirmDeletion.svelte';
  import { classDeletion, recordingDeletion, type Deletion } from './deletions.ts';
  import { t } from './messages.ts';
  import { PagedList } from './paged-list.svelte.ts';
  import RecordingRow from './RecordingRow.svelte';
  import ShowMore from './ShowMore.svelte';

  /** A class's recordings, named after its rounds and lessons. One with many clusters is collapsed. */
  type Props = {
    readonly summary: ClassSummary;
    /** Null if this browser may not delete them. */
    readonly room: OwnRoom | null;
    readonly chapters: readonly Chapter[];
    readonly onchanged: (summary: ClassSummary) => void;
  };
  let { summary, room, chapters, onchanged }: Props = $props();

  const UNCOLLAPSED_MAX = 3;
  const list = new PagedList((after) => listRecordingsOf(summary.id, after));
  let deletion = $state.raw<Deletion | null>(null);
  onMount(() => void list.loadMore());

  const hasPlayed = $derived(list.items.some(({ idle }) => idle !== true));
  const acts = $derived(
    list.items
      .filter(({ act }, i) => act !== list.items[i - 1]?.act)
      .map((first) => ({
        act: first.act,
        isIdle: first.idle === true && hasPlayed,
        title: titleOf(first),
        clusters: list.items.filter(({ act }) => act === first.act),
      })),
  );
  const idleActs = $derived(acts.filter(({ isIdle }) => isIdle));

  function titleOf(recording: ListedRecording): string {
    if (recording.lesson !== null) return recording.lesson.title;
    const told = chapters.filter(({ act }) => act === recording.act);
    const chapter = told.find(isActChapter);
    // The cluster in which students waited was set up for a round, but is none.
    if (chapter === undefined && told.length > 0) return t('recording.waiting');
    const named = READY_SETUPS.find(({ id }) => id === recording.setup) ?? canvasSetupOf(recording);
    const setup = chapter !== undefined && 'setup' in chapter ? chapter.setup : named?.id;
    const title = setup == null ? t('freePlay') : roundTitle(setup, chapter?.paintingSteps);
    return withWhatIf(title, chapter?.kind === 'round' ? chapter.whatIf?.id : undefined);
  }

  /** Without its current recording, a class could never be continued. Its only one is deleted as the whole class. */
  function isInUse({ live, isCurrent }: ListedRecording): boolean {
    return live || (isCurrent === true && summary.recordings > 1);
  }

  function askToDelete(id: string, title: string, own: OwnRoom): void {
    const ondeleted = async (): Promise<void> => {
      list.remove(id);
      onchanged(await fetchClass(summary.id));
    };
    // The last recording takes the names and votes with it.
    deletion =
      summary.recordings === 1
        ? classDeletion(summary, own)
        : recordingDeletion({ id, title }, own, ondeleted);
  }
</script>

{#snippet rows(title: string, clusters: readonly ListedRecording[])}
  {#each clusters as recording (recording.id)}
    {const name = $derived(
      clusters.length > 1 ? t('recording.cluster', { title, cluster: recording.cluster }) : title,
    )}
    <RecordingRow
      {recording}
      title={name}
      ondelete={room === null || isInUse(recording) ? null : () => askToDelete(recording.id, name, room)}
    />
  {/each}
{/snippet}

<section class="card">
  <h2 class="text-l">{t('downloads.recordings')}</h2>
  {#each acts.filter(({ isIdle }) => !isIdle) as { act, title, clusters } (act)}
    {#if clusters.length > UNCOLLAPSED_MAX}
      <details open={acts.length === 1}>
        <summary>{t('recording.clusters', { title, count: clusters.length })}</summary>
        {@render rows(title, clusters)}
      </details>
    {:else}
      {@render rows(title, clusters)}
    {/if}
  {/each}
  <!-- They are stored, so they can still be downloaded and deleted. -->
  {#if idleActs.length > 0}
    <details>
      <summary>{t('recording.idle')}</summary>
      {#each idleActs as { act, title, clusters } (act)}{@render rows(title, clusters)}{/each}
    </details>
  {/if}
  <ShowMore {list} />
</section>
<ConfirmDeletion bind:deletion />

<style>
  h2 {
    margin-bottom: var(--space-3);
  }
  summary {
    min-height: var(--target);
    border-top: 1px solid var(--line);
    align-content: center;
    font-weight: 650;
  }
</style>
