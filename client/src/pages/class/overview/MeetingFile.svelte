<script lang="ts">
  import { planTitle } from '#shared/plans/plan-title.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import type { HeldMeeting } from '#shared/wire/class-overview.ts';
  import MissingPdf from '#client/src/features/pdf/MissingPdf.svelte';
  import { hasPdf } from '#client/src/features/pdf/stored-pdfs.ts';
  import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
  import type { Handout } from '#client/src/features/story/saving/story-file.ts';
  import {
    loadComplete,
    loadPublic,
    type StoryRequest,
  } from '#client/src/features/story/story-loader.svelte.ts';
  import { withTranslation } from '#client/src/net/with-translation.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { chaptersOfMeeting } from './meeting-chapters.ts';
  import { t } from './messages.ts';
  import { pagesOf, savedSlidesOf, shownSlidesOf } from './shown-slides.ts';
  import { SlidePictures } from './slide-pictures.svelte.ts';

  /** Saves one meeting's story as a file. The teacher's slides leave this browser only if the teacher asks for that. */
  const { classId, meeting }: { readonly classId: string; readonly meeting: HeldMeeting } = $props();

  const KILOBYTE = 1000;
  const MEGABYTE = 1_000_000;

  let includesSlides = $state(false);
  const pictures = new SlidePictures();

  const shown = $derived(shownSlidesOf(meeting));
  const files = $derived(shown.map(({ file }) => file));
  const missingFiles = $derived(
    files.filter(({ hash }, index) => files.findIndex((one) => one.hash === hash) === index && !hasPdf(hash)),
  );
  const pages = $derived(pagesOf(shown).filter(({ hash }) => hasPdf(hash)));
  const drawn = $derived(includesSlides ? pictures.all : null);
  const handout: Handout = $derived({
    title: meeting.plan && planTitle(meeting.plan),
    slides: savedSlidesOf(shown, drawn ?? new Map()),
  });

  $effect(() => (includesSlides ? pictures.draw(pages) : undefined));

  async function loadMeeting(): ReturnType<StoryRequest> {
    const loaded = await loadPublic(classId);
    if (typeof loaded === 'string') return loaded;
    const { story } = loaded;
    const chapters = chaptersOfMeeting(meeting, story.chapters);
    const opened = meeting.at === null ? story.opened : new Date(meeting.at).toISOString();
    return { ...loaded, story: { ...story, chapters, opened } };
  }

  /** Writes the file to measure it. Rejects if the story cannot be loaded. */
  async function sizeOf(measured: Handout): Promise<string> {
    const loaded = await loadComplete(loadMeeting);
    if (typeof loaded === 'string') throw new Error(`cannot load the story: ${loaded}`);
    const writer = await withTranslation(
      'story',
      () => import('#client/src/features/story/saving/story-file.ts'),
    );
    const { html } = await writer.storyFile(loaded, new writer.SavedJourneys(), measured);
    const { size } = new Blob([html]);
    const [unit, amount] = size < MEGABYTE ? ['kilobyte', size / KILOBYTE] : ['megabyte', size / MEGABYTE];
    return amount.toLocaleString(currentLanguage(), { style: 'unit', unit, maximumSignificantDigits: 2 });
  }
</script>

{#if shown.length > 0}
  <label class="h-stack">
    <input type="checkbox" bind:checked={includesSlides} />
    {t('send.slides')}
  </label>
{/if}
{#if includesSlides}
  {#each missingFiles as pdf (pdf.hash)}
    <MissingPdf {pdf} text={t('send.missingPdf', { name: pdf.name })} />
  {/each}
{/if}
{#if includesSlides && drawn === null}
  {const label = $derived(t('send.drawing', { done: pictures.progress, count: pages.length }))}
  <p class="text-s">{label}</p>
  <progress value={pictures.progress} max={pages.length} aria-label={label}></progress>
  <Button wide onclick={() => (includesSlides = false)}>{t('send.cancel')}</Button>
{:else}
  <div class="v-stack text-s" role="status">
    {#if drawn !== null && pages.length > 0}
      {#if drawn.size < pages.length}
        <p class="text-fail">{t('send.notDrawn', { count: pages.length - drawn.size })}</p>
      {/if}
      {#await sizeOf(handout)}
        <p>{t('send.measuring')}</p>
      {:then size}
        <p>{t('send.size', { count: drawn.size, size })}</p>
      {:catch}
        <p>{t('send.sizeUnknown')}</p>
      {/await}
    {/if}
  </div>
  <SaveButton request={loadMeeting} {handout} size="m" label={t('send.save')} />
{/if}

<style>
  progress {
    width: 100%;
  }
</style>
