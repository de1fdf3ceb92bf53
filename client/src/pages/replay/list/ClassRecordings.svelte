<script lang="ts">
  import type { ListedRecording } from '#shared/wire/class-list.ts';
  import RecordingRow from './RecordingRow.svelte';
  import { listWords as words } from './words.ts';

  /** A class's recordings, act by act. An act with many clusters is collapsed. */
  type Props = {
    /** In the order of their acts and clusters. */
    readonly recordings: readonly ListedRecording[];
    /** Null if this browser may not delete them. */
    readonly ondelete: ((id: string) => void) | null;
  };
  let { recordings, ondelete }: Props = $props();

  const UNCOLLAPSED_MAX = 3;
  const acts = $derived(
    recordings
      .filter(({ act }, i) => act !== recordings[i - 1]?.act)
      .map(({ act, lesson, idle }) => ({
        act,
        isIdle: idle === true && recordings.some((one) => one.idle !== true),
        title: lesson === null ? words.act(act) : words.lesson(act, lesson.title),
        clusters: recordings.filter((one) => one.act === act),
      })),
  );
</script>

{#snippet rows(title: string, clusters: readonly ListedRecording[])}
  <div class="rows v-stack gap-4">
    {#each clusters as recording (recording.id)}
      <RecordingRow
        {recording}
        title={clusters.length > 1 ? `${title}, ${words.cluster(recording.cluster)}` : title}
        ondelete={ondelete === null || recording.live ? null : () => ondelete(recording.id)}
      />
    {/each}
  </div>
{/snippet}

{#each acts.filter(({ isIdle }) => !isIdle) as { act, title, clusters } (act)}
  <div class="card">
    {#if clusters.length > UNCOLLAPSED_MAX}
      <details open={acts.length === 1}>
        <summary>{title}: {words.clusters(clusters.length)}</summary>
        {@render rows(title, clusters)}
      </details>
    {:else}
      {@render rows(title, clusters)}
    {/if}
  </div>
{/each}
<!-- They are stored, so they can still be downloaded and deleted. -->
{#if acts.some(({ isIdle }) => isIdle)}
  <details>
    <summary>{words.idleActs}</summary>
    {#each acts.filter(({ isIdle }) => isIdle) as { act, title, clusters } (act)}{@render rows(
        title,
        clusters,
      )}{/each}
  </details>
{/if}

<style>
  summary {
    min-height: var(--target);
    align-content: center;
    font-size: var(--text-l);
    font-weight: 700;
  }
</style>
