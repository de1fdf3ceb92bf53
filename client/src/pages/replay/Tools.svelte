<script lang="ts">
  import { untrack } from 'svelte';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import { provideReader } from '../../features/analysis/reader.ts';
  import { chapterTitle } from '../../features/story/sections.ts';
  import { loadForBrowser, type LoadedStory } from '../../features/story/story-loader.svelte.ts';
  import { storyPath } from '../../features/story/story-path.ts';
  import { PRODUCT_NAME } from '../../text/product.ts';
  import { isSolo, isStaticSite } from '../../ui/site.ts';
  import { replayWords as words } from './words.ts';
  import { router } from '../../ui/router.svelte.ts';
  import { pathOf } from '../../ui/router.ts';
  import ReplayJudge from './ReplayJudge.svelte';
  import type { AnalysisTab } from './tab.ts';
  import { language } from '../../ui/language.svelte.ts';
  import Logo from '../../ui/Logo.svelte';
  import DropFile from './DropFile.svelte';
  import { takeHandedOver } from './handed.ts';
  import { openFile, openStored, type OpenedRecording } from './open.ts';
  import Player from './Player.svelte';

  /** The player and the judge, for a recording of this server or, without an ID, for a file. */
  let { id }: { readonly id: string | null } = $props();

  let opened = $state.raw<OpenedRecording | null>(null);
  /** Null for a recording without a class. */
  let loaded = $state.raw<LoadedStory | null>(null);
  let loading = $state(false);

  $effect(() => language.keepEnglish());
  $effect(() => {
    const wanted = id;
    const file = takeHandedOver();
    if (wanted !== null) untrack(() => void load(openWithStory(wanted)));
    else if (file !== null) untrack(() => onfile(file));
  });

  async function load(opening: Promise<OpenedRecording>): Promise<void> {
    loading = true;
    opened = await opening;
    loading = false;
  }

  /** The story says which pictures are hidden, so nothing is drawn before it has come. */
  async function openWithStory(recording: string): Promise<OpenedRecording> {
    const result = await openStored(recording);
    const story = result.run === null ? 'none' : await loadForBrowser(classroomOf(recording));
    if (story === 'unreachable') return { run: null, errorMessage: words.unreachable };
    loaded = typeof story === 'string' ? null : story;
    return result;
  }

  function onfile(file: File): void {
    loaded = null;
    void load(openFile(file));
  }

  const run = $derived(opened?.run ?? null);
  const isStored = $derived(run?.recording.header.id === id);
  const back = $derived(router.query.get('back') ?? undefined);
  const chapter = $derived.by(() => {
    const own = loaded?.story.chapters.filter(
      ({ recording, kind }) => recording === id && kind !== 'comparison',
    );
    return own?.find((one) => back?.startsWith(`${one.id}/`)) ?? own?.[0];
  });

  provideReader(() => ({
    painter: loaded?.own?.painter ?? null,
    node: loaded?.own?.parts.find(({ recording }) => recording === id)?.node ?? null,
    hiddenPictures: loaded?.story.hiddenPictures ?? [],
  }));
</script>

<svelte:head><title>{words.pageTitle}</title></svelte:head>

<div class={['page', { full: run !== null }]}>
  <header>
    <a href={pathOf({ name: 'home' })} aria-label={PRODUCT_NAME}><Logo /></a>
    {#if loaded !== null && loaded.story.chapters.length > 0}
      <a class="back text-strong" href={storyPath(loaded.story.id, back ?? chapter?.id)}
        >{words.backToStory}</a
      >
    {/if}
    {#if isSolo || !isStaticSite}<a class="list" href={pathOf({ name: 'recordings' })}>{words.recordings}</a
      >{/if}
  </header>
  <main>
    {#if opened?.errorMessage}
      <div class="notice tint-fail text-fail" role="alert">
        <strong>{run === null ? '' : words.damageTitle}</strong>
        {opened.errorMessage}
      </div>
    {/if}
    {#if opened?.note}<p class="text-s text-soft">{opened.note}</p>{/if}
    {#if run !== null && run.disagreement !== null}
      <div class="notice tint-fail text-fail" role="alert">{words.disagrees(run.disagreement.at)}</div>
    {/if}
    {#if loading}
      <p class="wait">{words.loading}</p>
    {:else if run !== null}
      {#key run}<div class="desk">
          <Player
            {run}
            lesson={opened?.lesson ?? null}
            title={chapter === undefined ? null : chapterTitle(chapter)}
            query={router.query}
          >
            {#snippet judge(tab: AnalysisTab)}<ReplayJudge {run} {tab} {isStored} />{/snippet}
          </Player>
        </div>{/key}
    {:else}
      <h1>{words.dropTitle}</h1>
      <DropFile {onfile} />
    {/if}
  </main>
</div>

<style>
  .page {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    min-height: 100vh;
    padding: var(--space-2) var(--space-4) var(--space-3);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }
  header a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    text-decoration: none;
  }
  .list {
    margin-left: auto;
    font-weight: 600;
  }
  main {
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
    width: 100%;
    max-width: 46rem;
    margin: 0 auto;
    min-height: 0;
  }
  .full main {
    max-width: none;
  }
  .desk {
    flex: 1;
    min-height: 0;
  }
  .notice {
    padding: var(--space-2) var(--space-4);
    border-left: 6px solid var(--fail);
    border-radius: var(--radius-s);
  }
  .wait {
    padding: var(--space-6);
    text-align: center;
    color: var(--ink-soft);
  }
  @media (max-width: 30rem) {
    .back + .list {
      display: none;
    }
  }
  @media (min-width: 901px) {
    .full {
      height: 100vh;
      overflow: hidden;
    }
  }
</style>
