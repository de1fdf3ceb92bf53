import { describe, expect, test } from 'vitest';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { CORE_CLASSES } from '#shared/lessons/courses.ts';
import { wordQuestion } from '#shared/teaching/guidance/wording.ts';
import { inScope, loadLanguage } from '#shared/text/scope.ts';
import { request } from '../support/guided-run.ts';
import { NoisyClass } from '../support/noisy-class.ts';
import { VirtualClass, type LessonOptions } from './virtual-class.ts';

/** Identifiers, and literal errors. */
const UNWORDED_FIELDS = new Set(
  `kind id key ref is does to beat goal section sections task stage show tone role state by side verdict cut thing fate
  mark icon class outcomeKind error language sourceTitle resurrected earlierTerms keys hide pointFor`.split(
    /\s+/,
  ),
);
/** A picture keeps the first for its colours and logic, and shows the second. */
const SHOWN_INSTEAD = { items: 'itemLabels', word: 'wordLabel', text: 'label' };
/** These have a script's values, which a page looks up in the lesson's `names`. */
const VALUE_FIELDS = ['value', 'values', 'got', 'item'];
/** Names that stay as they are, a term in brackets, and the title of a lesson that has no translation. */
const KEPT_NAMES =
  /Student \d|Cleo|etcd|Riak|Cassandra|CouchDB|Dynamo|HBase|Spanner|Kubernetes|Seth|Gilbert|Nancy|Lynch|（escrow）|Quorums and clocks/g;

function englishIn(data: unknown, names: object, field = ''): string[] {
  if (typeof data === 'string') {
    const isUnworded = UNWORDED_FIELDS.has(field) || (VALUE_FIELDS.includes(field) && data in names);
    return !isUnworded && /[a-z]{3}/.test(data.replace(KEPT_NAMES, '')) ? [`${field}: ${data}`] : [];
  }
  if (typeof data !== 'object' || data === null || ['request', 'names'].includes(field)) return [];
  if (Array.isArray(data)) return data.flatMap((item) => englishIn(item, names, field));
  return Object.entries(data).flatMap(([name, value]) => {
    // A line of evidence has its outcome's class. Elsewhere, `outcome` is a sentence.
    const isOutcomeClass = name === 'outcome' && 'action' in data;
    return isOutcomeClass || data[SHOWN_INSTEAD[name]] ? [] : englishIn(value, names, name);
  });
}

/** Plays the class's lesson to its end. Each student gives another answer. Returns what the screens were sent. */
async function playLesson(room: VirtualClass, restartsAt = -1): Promise<unknown[]> {
  const seen = [];
  for (;;) {
    await room.until(() => ['slide', 'end'].includes(room.teacher.notes.next.does));
    if (room.teacher.slide.index === restartsAt) await room.restart('stop');
    await room.pass(500);
    for (const [index, student] of room.students.entries())
      if (student.question?.is === 'open')
        await room.vote(student, student.question.span?.min ?? index % student.question.choices.length);
    seen.push(room.wall.slide, room.teacher.notes, room.students[0].activity, room.students[0].question);
    if (room.teacher.notes.next.does === 'end') return seen;
    await room.press('next');
  }
}

async function play(id: string, options: LessonOptions, restartsAt?: number) {
  const room = await VirtualClass.open(id, 3, options);
  const seen = await playLesson(room, restartsAt);
  expect(room.errors).toEqual([]);
  return { room, seen };
}

/** Without the times, which depend on how long jobs took. */
function marksOf({ classroom }: VirtualClass) {
  const gradebook = gradebookOf(classroom.stored);
  return {
    ...gradebook,
    meetings: gradebook.meetings.length,
    parts: gradebook.parts.map(({ times: _times, meetings: _meetings, ...part }) => part),
  };
}

describe.each([false, true])('after a live round: %s', (isAfterLiveRound) => {
  test.each(CORE_CLASSES.flat())('%s in Chinese has no English, and the same marks', async (id) => {
    const english = await play(id, { isAfterLiveRound });
    const chinese = await play(id, { isAfterLiveRound, language: 'zh-Hans' });
    expect(marksOf(english.room).questions).not.toEqual([]);
    expect(marksOf(chinese.room)).toEqual(marksOf(english.room));
    expect(JSON.stringify(english.seen)).not.toMatch(/\p{Script=Han}/u);
    expect([...new Set(englishIn(chinese.seen, chinese.room.wall.slide.lesson.names))]).toEqual([]);
  });
});

test.each(['es', 'de'])(
  'a lesson in %s that is restarted halfway has the English marks',
  async (language) => {
    const english = await play('36-could-one-copy', {});
    const { room } = await play('36-could-one-copy', { language }, 4);
    expect(room.wall.slide.lesson.language).toBe(language);
    expect(marksOf(room)).toEqual(marksOf(english.room));
  },
);

test('a lesson that is given in English and again in German is one lesson', async () => {
  const { room } = await play('01-who-may-write', {});
  const first = marksOf(room);
  await room.give('01-who-may-write', { language: 'de' });
  await room.pass(500);
  await playLesson(room);

  const { questions, parts } = marksOf(room);
  const headings = (columns) => columns.map(({ lesson, part, text }) => [lesson, part, text]);
  expect(parts).toEqual(first.parts);
  expect(headings(questions.filter(({ isSuperseded }) => !isSuperseded))).toEqual(headings(first.questions));

  const { title } = room.wall.slide.lesson;
  expect(title).not.toBe(parts[0].title);
  expect(endingView(room.classroom.stored, false).lessons).toMatchObject([{ title, language: 'de' }]);
  expect(room.pastQuestions(room.students[0]).at(-1)).toMatchObject({
    lessonTitle: title,
    language: 'de',
    sourceText: first.questions.at(-1).text,
  });
});

test('the guide’s question stays English, and has phrases for any language', async () => {
  await loadLanguage('de');
  const noisy = await NoisyClass.open('split-brain', 4, 1);
  const { room } = noisy;
  await room.cue({ kind: 'language', language: 'de' });
  await noisy.cut();
  await noisy.command(request('n1', 'write', 'colour', 'red'), request('n3', 'write', 'colour', 'green'));
  await room.pass(500);
  // A German console makes the suggestion.
  await noisy.ask(inScope({ language: 'de' }, () => noisy.guide.question));
  const [student] = room.students;
  expect(student.latest['phrases'].phrases.why).toBeNull();
  await noisy.heal();
  await room.restart('stop');
  await room.until(() => student.question.is === 'graded');

  const { question } = student;
  expect(question.text).toMatch(/What will the heal do to the copies of “colour”\?$/);
  expect(question.why).toMatch(/^When two versions meet/);
  const phrased = { ...question, phrases: student.latest['phrases'].phrases };
  expect(wordQuestion(phrased)).toEqual(phrased);
  const german = inScope({ language: 'de' }, () => wordQuestion(phrased));
  expect(german.text).toMatch(/Was macht die Reparatur mit den Kopien von „colour“\?$/);
  expect(german.choices[1]).toBe('Eine Seite überschreibt, was die andere bestätigt hat');
  expect(german.why).toMatch(/^Treffen zwei Versionen aufeinander/);
  expect(room.pastQuestions(student).at(-1).phrases).toEqual(phrased.phrases);
});

test('a phrase of a later release leaves its stored text', () => {
  const phrases = { text: [{ key: 'ask.later' }], choices: [], why: null };
  const asked = { text: 'Stored?', choices: ['Yes', 'No'], why: null, phrases };
  expect(wordQuestion(asked)).toEqual(asked);
});
