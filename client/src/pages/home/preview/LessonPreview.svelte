<script lang="ts">
  import { positionOf, REGIONS_ROUND } from '#shared/lessons/courses.ts';
  import { liveRoundTitle, unitTitle } from '#shared/lessons/titles.ts';
  import { textScopeOf } from '#shared/teaching/translation/lesson-scope.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import { saveText } from '#client/src/ui/download.ts';
  import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
  import { lessonFileText } from '#client/src/features/lesson-picker/lesson-file.ts';
  import { deckLink, rehearsalLink, soloLink } from '#client/src/features/lesson-picker/links.ts';
  import { PlayedLesson } from '#client/src/features/lesson-picker/played-lesson.svelte.ts';
  import TeachButton from '#client/src/features/lesson-picker/TeachButton.svelte';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import { translationNote } from '#client/src/features/lesson-picker/translation-note.ts';
  import { language } from '#client/src/ui/language.svelte.ts';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { t as goalText } from '#client/src/features/lesson-picker/goals/messages.ts';
  import PreviewNotes from './PreviewNotes.svelte';
  import SkillsHomework from '../SkillsHomework.svelte';
  import { t } from './messages.ts';

  /** A built-in lesson on one printable page, with the answer folded away. */
  let { id }: { readonly id: string } = $props();

  const played = new PlayedLesson(
    () => id,
    () => language.chosen,
  );
  const lesson = $derived(CATALOGUE.find((entry) => entry.id === id));
  const earlier = $derived(CATALOGUE.filter((entry) => lesson?.after.includes(entry.id)));
  const place = $derived(positionOf(id));
  const slides = $derived(played.result?.played?.slides ?? []);
  const setup = $derived(slides.find(({ kind }) => kind === 'question')?.scene ?? null);
  /** Slides that discuss or compare runs would give the answer away. */
  const steps = $derived(
    slides
      .slice(
        0,
        slides.findIndex(({ kind }) => kind === 'result'),
      )
      .filter(({ kind }) => ['lobby', 'scene', 'question'].includes(kind)),
  );

  // Pictures show what the translation calls the lesson's keys and values.
  $effect(() => (played.file?.source === undefined ? undefined : language.keep(textScopeOf(played.file))));
</script>

<Page title={lesson?.title ?? t('unknown')} wide>
  {#if lesson === undefined}
    <h1>{t('unknown')}</h1>
    <p>{t('unknownText')}</p>
  {:else}
    {const { minutes, systemTitle } = $derived(lesson)}
    {const file = $derived(played.file ?? lesson.file)}
    {const scope = $derived({ language: file.language ?? SOURCE_LANGUAGE })}
    {const note = $derived(translationNote(id))}
    {const { words, number, script } = $derived(file)}
    {const given = $derived(words.slides?.['question']?.given)}
    <div class="preview">
      <header>
        {#if place !== null}
          <p class="eyebrow">
            {t('position', { ...place, unit: unitTitle(place.unit) })}
          </p>
        {/if}
        <h1><LessonText text={lesson.title} {scope} /></h1>
        <p class="soft">{t('needs', { minutes, system: systemTitle, nodes: Number(script.nodes) })}</p>
        {#if note !== null}
          <p class="text-s text-soft">
            {note}{#if file.source !== undefined}{` · ${pickerText('modelWritten')}`}{/if}
          </p>
        {/if}
      </header>
      <div class="actions card screen v-stack contained gap-4">
        <div class="buttons h-wrap">
          {#if !isStaticSite}<TeachButton label={pickerText('teach')} lesson={id} title={words.title} />{/if}
          <Button href={rehearsalLink(id)}>{pickerText('rehearse')}</Button>
          <Button href={soloLink(id)}>{pickerText('tryAlone')}</Button>
          <Button href={pathOf({ name: 'editor', id })}>{t('edit')}</Button>
          <Button href={deckLink(id)}>{pickerText('slides')}</Button>
          <Button onclick={() => print()}>{t('print')}</Button>
          <Button onclick={() => saveText(`${id}.json`, 'application/json', lessonFileText(lesson.file))}>
            {t('download')}
          </Button>
        </div>
        <SkillsHomework subject={id} />
      </div>
      <article>
        <h2>{t('goal')}</h2>
        <p>{goalText('sentence', { goal: goalText(lesson.id) })}</p>
        <h2>{t('prerequisites')}</h2>
        {#each earlier as entry (entry.id)}
          <p>
            <a href={pathOf({ name: 'lesson', id: entry.id })}>{entry.title}</a>
            {#if entry.id === REGIONS_ROUND.replaces}
              {t('orRound', { title: liveRoundTitle(REGIONS_ROUND.id) })}
            {/if}
          </p>
        {:else}
          <p>{t('noPrerequisites')}</p>
        {/each}
        <h2>{t('question')}</h2>
        <p class="question"><LessonText text={words.question} {scope} /></p>
        {#if given !== undefined}
          <p><LessonText text={given} {scope} /></p>
        {/if}
        {#if setup !== null}
          <div class="picture"><Picture scene={setup} /></div>
        {/if}
        {#if number !== undefined}
          {const { min, max } = $derived(number)}
          {const { unit = '' } = $derived(words)}
          <p>{unit === '' ? t('number', { min, max }) : t('numberWithUnit', { min, max, unit })}</p>
        {:else if words.choices.length > 0}
          <ol class="choices">
            {#each words.choices as choice (choice)}
              <li>
                <LessonText text={choice} {scope} inline />
              </li>
            {/each}
          </ol>
        {/if}
        <h2>{t('steps')}</h2>
        {#if slides.length === 0}
          <p role="status">{played.result?.problem?.text ?? t('playing')}</p>
        {:else}
          <ol>
            {#each steps as { kind, words: { caption } }, i (i)}
              <li>{caption ?? t.lookUp(`slide.${kind}`)}</li>
            {/each}
          </ol>
          <p class="soft">{t('rest')}</p>
        {/if}
        <details class="card">
          <summary>{t('answer')} <span class="soft screen">{t('answerText')}</span></summary>
          <PreviewNotes {file} {slides} answer={played.result?.played?.answer ?? null} />
        </details>
      </article>
    </div>
  {/if}
</Page>

<style>
  .preview {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--space-4) var(--space-6);
  }
  h1 {
    margin: var(--space-1) 0;
    font-size: var(--text-2xl);
  }
  h2 {
    margin: var(--space-5) 0 var(--space-2);
    font-size: var(--text-l);
    break-after: avoid;
  }
  h2:first-child {
    margin-top: 0;
  }
  .soft {
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 400;
  }
  .question {
    font-size: var(--text-m);
    font-weight: 600;
  }
  /* An upright timeline takes the height that it needs. */
  .picture:has(:global(.timeline > .upright)) {
    aspect-ratio: auto;
  }
  .picture {
    aspect-ratio: 5 / 2;
    min-height: 11rem;
    max-width: 100%;
    margin: var(--space-3) 0;
    break-inside: avoid;
  }
  ol {
    margin-bottom: var(--space-2);
    padding-left: 1.75em;
    list-style: decimal;
  }
  li {
    margin-top: var(--space-1);
  }
  .choices {
    list-style: upper-alpha;
  }
  .buttons > :global(*) {
    flex-grow: 1;
  }
  details {
    margin-top: var(--space-5);
  }
  summary {
    font-size: var(--text-l);
    font-weight: 700;
  }
  summary span {
    display: block;
  }
  details[open] summary {
    margin-bottom: var(--space-3);
  }
  @media screen and (min-width: 56rem) {
    .preview {
      grid-template: auto 1fr / minmax(0, 1fr) 21rem;
    }
    .actions {
      position: sticky;
      top: var(--space-4);
      grid-area: 1 / 2 / 3;
    }
  }
  @media print {
    :global(html):has(.preview) {
      background: none;
      font-size: 11pt;
    }
    .preview {
      display: block;
      print-color-adjust: exact;
    }
    .preview .screen,
    details:not([open]) {
      display: none;
    }
    header {
      margin-bottom: var(--space-4);
    }
    details {
      padding: 0;
      border: 0;
      break-before: page;
    }
  }
</style>
