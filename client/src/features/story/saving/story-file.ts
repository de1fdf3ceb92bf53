import type { LessonChapter } from '#shared/story/model.ts';
import { currentLanguage, isSinglePlayer } from '#shared/text/catalogue.ts';
import { escape } from '#client/src/text/escape.ts';
import { language, waitForTranslation } from '#client/src/ui/language.svelte.ts';
import { t as storyText } from '../messages.ts';
import { t } from './messages.ts';
import { predictionSteps } from '../prediction-steps.ts';
import { hasOwnLanguage, sectionsOf } from '../sections.ts';
import { renderStatic, styleFor, type StaticStory } from './static-html.ts';
import type { SavedJourneys } from './saved-journeys.ts';
import type { SavedSlides } from './saved-slides.ts';
import { hasText, type SavedSection } from '../step.ts';
import type { LoadedStory } from '../story-loader.svelte.ts';

export { SavedJourneys } from './saved-journeys.ts';

/** What follows a question is hidden only here, because pictures must be visible while they are measured. Paper has nothing to tick. */
const PAGE_STYLE = `
@page { margin: 15mm; }
main { max-width: 34rem; margin: 0 auto; padding: 1rem 0.75rem 3rem; }
main > p, footer { margin-top: 0.6rem; overflow-wrap: anywhere; }
main > section { margin-top: 2.4rem !important; }
main > section + p { margin-top: 2.4rem; }
@media screen { .asks:not(:has(:checked)) ~ .sheet { display: none; } }
footer { margin-top: 2rem; color: var(--ink-soft); font-size: 0.85rem; }
`;

/** A meeting for those who missed it. `title`: of its plan. */
export type Handout = { readonly title: string | null; readonly slides: SavedSlides };

/** One HTML file with a reader's whole story. It has no script, token or link, and needs no network. */
export async function storyFile(
  loaded: LoadedStory,
  journeys: SavedJourneys,
  handout?: Handout,
): Promise<{ readonly name: string; readonly html: string }> {
  const { story, own } = loaded;
  // In a class that goes on, the ending may have nothing to say.
  const told = sectionsOf(loaded).filter(({ chapter, steps }) => chapter !== null || steps.some(hasText));
  const firstRound = told.find(({ chapter }) => chapter?.kind === 'round');
  const sections = told.map((section): SavedSection => {
    const journey = journeys.stepFor(loaded, section.id);
    const steps = section.steps.flatMap((step) => (journey && step.hasOwnResult ? [step, journey] : step));
    const intro = section === firstRound && { intro: storyText('intro.canvas') };
    return { ...section, ...intro, steps: [...predictionSteps(section), ...steps] };
  });
  const asksReader = handout !== undefined;
  const parts = [
    await renderStatic(
      sections.filter(({ chapter }) => !hasOwnLanguage(chapter)),
      asksReader,
      handout?.slides,
    ),
  ];
  for (const lesson of story.chapters.filter(hasOwnLanguage))
    parts.push(await renderLesson(loaded, lesson, asksReader));
  const chapters = new Map(parts.flatMap((part) => [...part.chapters]));
  const body = sections.map(({ id }) => chapters.get(id) ?? '');
  const style = styleFor(parts);
  const title = handout?.title ?? storyText(own === null ? 'theClass' : 'myClass');
  const opened = new Date(story.opened ?? NaN);
  const date = Number.isNaN(opened.getTime())
    ? ''
    : opened.toLocaleDateString(currentLanguage(), { dateStyle: 'long' });
  const byline = [own?.name ?? '', date]
    .filter((text) => text !== '')
    .map((text) => `<bdi>${escape(text)}</bdi>`);
  const html = `<!doctype html>
<html lang="${currentLanguage()}" data-theme="light">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<title>${escape(title)}</title>
<style>${style}${PAGE_STYLE}</style>
</head>
<body>
<main>
<h1>${escape(title)}</h1>
<p><b>${byline.join(' · ')}</b></p>
${body.join('\n')}
<footer>${escape(t('footer'))}</footer>
</main>
</body>
</html>
`;
  const ownName = isSinglePlayer() ? 'my-story' : 'my-class';
  return { name: `${own === null ? 'class' : ownName}-${story.id}.html`, html };
}

/** Components word their text in the page's language, so the page takes the lesson's while it is drawn. */
async function renderLesson(
  loaded: LoadedStory,
  lesson: LessonChapter,
  asksReader: boolean,
): Promise<StaticStory> {
  const restoreLanguage = language.keep(lesson);
  try {
    await waitForTranslation(language.include('story'));
    return await renderStatic(
      sectionsOf(loaded).filter(({ id }) => id === lesson.id),
      asksReader,
    );
  } finally {
    restoreLanguage();
  }
}
