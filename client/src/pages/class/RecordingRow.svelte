<script lang="ts">
  import { currentEngine } from '#shared/engine/engines.ts';
  import type { ListedRecording } from '#shared/wire/class-list.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { toolsPath } from '#client/src/features/story/story-path.ts';
  import { downloadRecording } from '#client/src/net/recordings.ts';
  import { t as refusalText } from '#client/src/text/refusals/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { saveBlob } from '#client/src/ui/download.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import { sizeText, systemTitle } from './class-text.ts';
  import { t } from './messages.ts';

  /** One recording: what was played, and what can be done with it. */
  type Props = {
    readonly recording: ListedRecording;
    readonly title: string;
    /** Null where it cannot be deleted now. */
    readonly ondelete: (() => void) | null;
  };
  let { recording, title, ondelete }: Props = $props();

  const { id, system, workload, nodes, bytes, live, damaged } = $derived(recording);
  const details = $derived(
    [
      systemTitle(system),
      currentEngine.workloads.find((one) => one.id === workload)?.title ?? workload,
      t('recording.nodes', { count: nodes }),
      sizeText(bytes),
      ...(live ? [t('live')] : []),
    ].join(' · '),
  );

  /** A plain link could not carry the proof that a server with a password needs. */
  async function download(): Promise<void> {
    try {
      saveBlob(`quorum-call-${id}.jsonl`, await downloadRecording(id));
    } catch (error) {
      toasts.show(problemOf(error), 'fail');
    }
  }
</script>

<div class="row h-stack h-wrap" role="group" aria-label={title}>
  <div class="about break-anywhere">
    <p class="text-strong"><LessonText text={title} inline /></p>
    <p class="text-s text-soft">{details} · <span class="mono text-xs" translate="no">{id}</span></p>
    {#if damaged !== null}<p class="text-s text-fail">{refusalText('cannotResume')}: {damaged}</p>{/if}
  </div>
  <div class="h-stack h-wrap">
    <Button onclick={download}>{t('recording.download')}</Button>
    <Button tone="quiet" href={toolsPath(id)}>{t('watch')}</Button>
    {#if ondelete !== null}
      <Button tone="quiet" aria-label={t('delete.named', { name: title })} onclick={ondelete}>
        {t('delete')}
      </Button>
    {/if}
  </div>
</div>

<style>
  .row {
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }
  .about {
    flex: 1 1 20rem;
  }
</style>
