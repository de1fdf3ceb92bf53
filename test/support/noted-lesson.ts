import { SHORT_LESSON } from './short-lesson.ts';

const SLIDE_IDS = ['lobby', 'setup', 'question', 'read', 'result', 'apply', 'apply-result', 'summary'];

const notesOf = (id: string) => ({
  explanation: `PUBLIC <b>explanation</b> of ${id}.\n\nIts second paragraph.`,
  say: `PRIVATE say on ${id}`,
  faq: [
    { question: `PRIVATE question on ${id}?`, answer: `PRIVATE answer on ${id}` },
    { question: `PUBLIC question on ${id}?`, answer: `PUBLIC answer on ${id}`, forStudents: true },
    { question: `PRIVATE unticked question on ${id}?`, answer: `PRIVATE too on ${id}`, forStudents: false },
  ],
});

const words = {
  ...SHORT_LESSON.words,
  hint: 'PRIVATE hint',
  interview: 'PRIVATE interview question?',
  answer: 'PRIVATE interview answer',
  slides: {
    ...Object.fromEntries(SLIDE_IDS.map((id) => [id, notesOf(id)])),
    setup: { caption: 'n2 writes green during a partition.', ...notesOf('setup') },
    read: { caption: 'n1 reads.', ...notesOf('read') },
  },
};
const markedLines = [...JSON.stringify(words).matchAll(/"P(?:RIVATE|UBLIC)[^"]*"/g)].map(([line]) =>
  JSON.parse(line),
);

/**
 * A teacher's lesson with every kind of note on every slide. Each text that only the teacher may read has PRIVATE in
 * it, and each explanation and marked question has PUBLIC. Their French translations also end with FR.
 */
export const NOTED_LESSON = {
  ...SHORT_LESSON,
  slides: [
    { kind: 'scene', id: 'setup', until: 700 },
    { kind: 'question' },
    { kind: 'scene', id: 'read', until: 1200 },
    { kind: 'result' },
  ],
  words,
  translations: {
    fr: Object.fromEntries(
      [...markedLines, 'PRIVATE note that was reworded'].map((line) => [line, `${line} FR`]),
    ),
  },
};
