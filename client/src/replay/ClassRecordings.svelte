<script lang="ts">
  import type { Listed } from '../net/recordings.ts';
  import { LOCALE } from '../ui/format.ts';
  import type { ListedAct, ListedClass } from './by-class.ts';
  import RecordingRow from './RecordingRow.svelte';
  import { replayWords as words } from './words.ts';

  /** What one class has left behind: act by act, and where many clusters were played, those on demand. */
  type Props = {
    readonly of: ListedClass;
    /** All clusters of all acts are unfolded. */
    readonly open: boolean;
    readonly ondelete: (recording: Listed) => void;
  };
  let { of, open, ondelete }: Props = $props();

  /** So many are in sight without being asked for. */
  const CLUSTERS_MAX = 3;
  const dates = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });
  const first = $derived(of.acts[0]?.recordings[0]);
  const when = $derived(first?.opened ? dates.format(new Date(first.opened)) : of.id);
  const isOne = $derived(of.acts.length === 1 && of.acts[0]?.recordings.length === 1 && !first?.lesson);

  function actTitle({ act, recordings }: ListedAct): string {
    const lesson = recordings[0]?.lesson ?? null;
    return lesson === null ? words.act(act) : words.lesson(act, lesson.title);
  }

  function titleOf(act: ListedAct, { cluster }: Listed): string {
    return [actTitle(act), ...(act.recordings.length > 1 ? [words.cluster(cluster)] : [])].join(', ');
  }
</script>

{#snippet rows(act: ListedAct)}
  {#each act.recordings as recording (recording.id)}
    <RecordingRow
      {recording}
      title={isOne ? when : titleOf(act, recording)}
      ondelete={of.live ? null : () => ondelete(recording)}
    />
  {/each}
{/snippet}

{#if !isOne}<h2>{when} <span>{words.acts(of.acts.length)}</span></h2>{/if}
<div class="acts">
  {#each of.acts as act (act.act)}
    {#if act.recordings.length > CLUSTERS_MAX}
      <details {open}>
        <summary>{actTitle(act)}: {words.clusters(act.recordings.length)}</summary>
        <div class="acts">{@render rows(act)}</div>
      </details>
    {:else}
      {@render rows(act)}
    {/if}
  {/each}
</div>

<style>
  h2 {
    margin-bottom: var(--space-3);
    font-size: var(--text-l);
  }
  h2 span {
    color: var(--ink-soft);
    font-weight: 500;
  }
  .acts {
    display: grid;
    gap: var(--space-4);
  }
  summary {
    min-height: var(--target);
    align-content: center;
    font-size: var(--text-l);
    font-weight: 700;
  }
</style>
