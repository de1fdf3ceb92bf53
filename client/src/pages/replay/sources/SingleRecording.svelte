<script lang="ts">
  import { untrack } from 'svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import ClassPlayer from '../ClassPlayer.svelte';
  import DropFile from '#client/src/features/recording-file/DropFile.svelte';
  import { t } from '../messages.ts';
  import type { PlayerRequest } from '../playback/address.ts';
  import { plainChapter, type PlayerChapter } from '../playback/chapters.ts';
  import { sourceOf } from '../playback/stored-recordings.svelte.ts';
  import type { OpenedRecording } from '../run/open.ts';
  import { problemText } from '../run/problem-text.ts';

  /** One recording without a class. It plays at once, and gets its chapters when a worker has replayed it. */
  type Props = {
    /** A file, or the ID of a recording on this server. */
    readonly source: File | string;
    readonly request: PlayerRequest;
    readonly hiddenPictures: readonly number[];
  };
  const { source, request, hiddenPictures }: Props = $props();

  let reviewed = $state.raw<readonly PlayerChapter[]>([]);

  async function open(): Promise<OpenedRecording> {
    const { openFile, openStored, reviewChapters } = await retryLoad(() => import('./single-recording.ts'));
    const opened = await (typeof source === 'string' ? openStored(source) : openFile(source));
    // A lesson has its captions instead, and stored results would show a hidden picture.
    if (opened.run !== null && opened.scenes?.length === 0 && hiddenPictures.length === 0)
      void reviewChapters(opened.run.recording).then((chapters) => (reviewed = chapters));
    return opened;
  }

  let opening = $state.raw(untrack(open));
</script>

{#await opening}
  <Page title={t('classes')}><p role="status">{t('loading')}</p></Page>
{:then opened}
  {#if opened.run === null}
    <Page title={t('classes')}>
      <h1>{t('cannotPlay')}</h1>
      <p class="callout tint-fail text-fail break-anywhere" role="alert">{problemText(opened)}</p>
      <div class="h-wrap">
        {#if opened.problem?.kind === 'unreachable'}
          <Button tone="primary" onclick={() => (opening = open())}>{common('tryAgain')}</Button>
        {/if}
        <DropFile />
        <Button href={pathOf({ name: 'recordings' })}>{t('classes')}</Button>
      </div>
    </Page>
  {:else}
    {const { title = '' } = $derived(opened)}
    {const plain = $derived([plainChapter(opened.run.recording.header.id, title)])}
    <ClassPlayer
      title={typeof source === 'string' ? title : source.name}
      id={typeof source === 'string' ? source : null}
      chapters={reviewed.length > 0 ? reviewed : plain}
      recordings={sourceOf(opened)}
      loaded={null}
      {request}
      {hiddenPictures}
    />
  {/if}
{:catch}
  <LoadFailed />
{/await}
