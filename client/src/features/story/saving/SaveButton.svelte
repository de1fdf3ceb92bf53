<script lang="ts">
  import { untrack } from 'svelte';
  import type { StoredSeat } from '#client/src/net/seat-tokens.ts';
  import { withTranslation } from '#client/src/net/with-translation.ts';
  import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { saveText } from '#client/src/ui/download.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { isComplete, loadComplete, type LoadedStory, type StoryRequest } from '../story-loader.svelte.ts';
  import { t } from './messages.ts';
  import type { Handout, SavedJourneys, storyFile } from './story-file.ts';
  import StoryLink from './StoryLink.svelte';

  /**
   * Saves a story as one file, which the browser writes. A page cannot know whether a download arrived, so a dialog asks
   * the reader to look, and offers their link as a second way.
   */
  type Props = {
    /** Loads the latest story. */
    readonly request: StoryRequest;
    /** What this page already has, which still serves when the server is gone. */
    readonly loaded?: LoadedStory | null | undefined;
    /** Set if the file is for students who were not there. */
    readonly handout?: Handout;
    readonly size?: 'm' | 'l';
    readonly tone?: 'primary' | 'plain' | 'quiet';
    readonly label?: string;
  };
  const { request, loaded = null, handout, size = 'l', tone = 'primary', label }: Props = $props();

  type Outcome =
    | { readonly kind: 'started'; readonly file: string }
    | { readonly kind: 'empty' | 'failed' | 'refused' };

  /** How long a story that this page has in full waits to hear whether its link still works. */
  const LINK_CHECK_MS = 3000;

  let isSaving = $state(false);
  let isOpen = $state(false);
  let outcome = $state.raw<Outcome>({ kind: 'failed' });
  let seat = $state.raw<StoredSeat>();

  closeOnBack(
    () => isOpen,
    () => (isOpen = false),
  );

  let journeys: SavedJourneys | null = null;

  async function latestStory(): Promise<LoadedStory | 'failed' | 'refused'> {
    const complete = loaded !== null && isComplete(loaded) ? loaded : null;
    const isFinal = complete?.story.isOver === true;
    // A final story cannot change, but its link may have been revoked since.
    if (isFinal && complete.linkKey === undefined) return complete;
    const result = await (isFinal
      ? Promise.race([request(), giveUpAfter(LINK_CHECK_MS)])
      : loadComplete(request));
    if (result === 'private') return 'refused';
    return typeof result === 'string' ? (complete ?? 'failed') : result;
  }

  function giveUpAfter(ms: number): Promise<'unreachable'> {
    return new Promise((resolve) => setTimeout(resolve, ms, 'unreachable'));
  }

  /** It has every board's pages, so it is not part of the screens that have this button. */
  async function loadWriter(): Promise<{ storyFile: typeof storyFile; journeys: SavedJourneys }> {
    const writer = await withTranslation('story', () => import('./story-file.ts'));
    journeys ??= new writer.SavedJourneys();
    return { storyFile: writer.storyFile, journeys };
  }

  async function download(): Promise<Outcome> {
    const latest = await latestStory();
    seat = typeof latest === 'string' ? undefined : latest.seat;
    if (typeof latest === 'string') return { kind: latest };
    if (latest.story.chapters.length === 0) return { kind: 'empty' };
    const writer = await loadWriter();
    const { name, html } = await writer.storyFile(latest, writer.journeys, handout);
    saveText(name, 'text/html', html);
    return { kind: 'started', file: name };
  }

  async function save(): Promise<void> {
    if (isSaving) return;
    isSaving = true;
    outcome = await download().catch((): Outcome => ({ kind: 'failed' }));
    isSaving = false;
    isOpen = true;
  }

  // While the server is still there.
  $effect(() => {
    const known = loaded;
    if (known === null) return;
    untrack(loadWriter).then(
      (writer) => writer.journeys.collect(known),
      () => undefined,
    );
  });
</script>

<Button {tone} {size} wide aria-disabled={isSaving} onclick={() => void save()}>
  {isSaving ? t('saving') : (label ?? t(loaded?.own === null ? 'saveClass' : 'save'))}
</Button>
{#if isOpen}
  <Dialog bind:open={isOpen} title={t(`${outcome.kind}.title`)}>
    {#if outcome.kind === 'started'}
      <p class="break-anywhere"><Sentence parts={t.parts('started.text', { file: outcome.file })} /></p>
      <p class="text-s text-soft break-anywhere">{t('started.missing')}</p>
    {:else}
      <p class="break-anywhere">{t(`${outcome.kind}.text`)}</p>
    {/if}
    {#if seat !== undefined && outcome.kind !== 'empty'}<StoryLink {seat} />{/if}
  </Dialog>
{/if}
