<script lang="ts">
  import { currentEngine } from '#shared/engine/engines.ts';
  import type { ListedRecording } from '#shared/wire/class-list.ts';
  import { problemOf } from '../../../features/sign-in/problem.ts';
  import { t as refusalText } from '../../../text/refusals/messages.ts';
  import { saveBlob } from '../../../ui/download.ts';
  import { downloadRecording } from '../../../net/recordings.ts';
  import { toolsPath } from '../../../features/story/story-path.ts';
  import Button from '../../../ui/Button.svelte';
  import { toasts } from '../../../ui/toast-list.svelte.ts';
  import { listWords as words } from './words.ts';

  /** One recording: what was played, and what can be done with it. */
  type Props = {
    readonly recording: ListedRecording;
    /** Its act and cluster. */
    readonly title: string;
    /** Null where it cannot be deleted now. */
    readonly ondelete: (() => void) | null;
  };
  let { recording, title, ondelete }: Props = $props();

  const { systems, workloads } = currentEngine;
  const details = $derived(
    [
      systems.find(({ id }) => id === recording.system)?.title ?? recording.system,
      workloads.find(({ id }) => id === recording.workload)?.title ?? recording.workload,
      words.nodes(recording.nodes),
      words.size(recording.bytes),
    ].join(' · '),
  );

  /** A plain link could not carry the proof that a server with a password needs. */
  async function download(): Promise<void> {
    try {
      saveBlob(`quorum-call-${recording.id}.jsonl`, await downloadRecording(recording.id));
    } catch (error) {
      toasts.show(problemOf(error), 'fail');
    }
  }
</script>

<div class="row h-stack h-wrap gap-3">
  <div>
    <p class="title">{title}</p>
    <p>{details}</p>
    <p class="mono text-faint break-anywhere text-s">
      {recording.id}{recording.live ? ` · ${words.live}` : ''}
    </p>
    {#if recording.damaged !== null}<p class="text-fail">
        {refusalText('cannotResume')}: {recording.damaged}
      </p>{/if}
  </div>
  <div class="do h-stack h-wrap gap-3">
    <Button tone="primary" href={toolsPath(recording.id)}>{words.replay}</Button>
    <Button tone="quiet" onclick={download}>{words.download}</Button>
    {#if ondelete !== null}
      <Button tone="quiet" aria-label={words.removeNamed(recording.id)} onclick={ondelete}>
        {words.remove}
      </Button>
    {/if}
  </div>
</div>

<style>
  .row {
    justify-content: space-between;
  }
  .title {
    font-size: var(--text-l);
    font-weight: 700;
  }
</style>
