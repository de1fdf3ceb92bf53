import * as v from 'valibot';
import { currentEngine } from '#shared/engine/engines.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { COURSES, positionOf, roundBefore } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { translatedTitle } from '#shared/lessons/languages.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { ENGLISH, withLanguage } from '#shared/text/catalogue.ts';
import { conceptName } from './concepts/concepts.ts';
import { GUIDES, type Guide } from './guides.ts';
import { t } from './messages.ts';

/** A built-in lesson, as the page of lessons and the console offer it. Its texts follow the page's language. */
export type CatalogueEntry = {
  readonly id: string;
  readonly minutes: number;
  /** Less than `minutes` if the live round before it covers a part. */
  readonly minutesAfterRound: number;
  /** The lesson as a lesson file, in English. */
  readonly file: Lesson;
  readonly title: string;
  readonly systemTitle: string;
  readonly guide: Guide | null;
  /** Everything that a search looks at. */
  readonly keywords: string;
};

/** Students choose among systems in these, so the system of the main run would mislead. */
const COMPARING_LESSONS = ['35-merging-by-hand', '23-one-shop-two-stores', '38-design-problems'];

const inTeachingOrder = [...new Set([...COURSES['ten-weeks'], ...LESSONS.map(({ id }) => id)])].flatMap(
  (id) => LESSONS.find((lesson) => lesson.id === id) ?? [],
);

/** Read from the sources, so that no server is needed. This module is large: import it lazily. */
export const CATALOGUE: readonly CatalogueEntry[] = inTeachingOrder.map((facts) => {
  const file = v.parse(Lesson, { ...facts, words: english[facts.id] });
  const { id, minutes, script, words, runs = {} } = file;
  const guide = GUIDES[id] ?? null;
  const systems = [script, ...Object.values(runs), ...Object.values(script.stores ?? {})].flatMap(
    ({ system }) => (system === undefined ? [] : [system, titleOf(system)]),
  );
  const texts = [id, words.title, words.question, words.interview, words.term?.name ?? ''];
  const concepts = (): string[] => guide?.concepts.map(conceptName) ?? [];
  const englishKeywords = [...texts, ...withLanguage(ENGLISH, concepts), ...systems];
  const minutesAfterRound = roundBefore(id) === null ? minutes : afterLiveRound(file).minutes;
  return {
    id,
    minutes,
    minutesAfterRound,
    file,
    guide,
    get title() {
      return translatedTitle(id) ?? words.title;
    },
    get systemTitle() {
      return COMPARING_LESSONS.includes(id) ? t('severalSystems') : titleOf(script.system);
    },
    get keywords() {
      return [...englishKeywords, this.title, ...concepts()].join(' ');
    },
  };
});

/** What the lists offer. Addresses and searches find the whole catalogue. */
export const LISTED = CATALOGUE.filter(({ id }) => positionOf(id) !== null);

function titleOf(system: string): string {
  return currentEngine.systems.find(({ id }) => id === system)?.title ?? system;
}
