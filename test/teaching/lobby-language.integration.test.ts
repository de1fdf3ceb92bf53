import { expect, test } from 'vitest';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { translateLesson } from '#shared/teaching/translation/translate.ts';
import { markText } from '#shared/text/language-runs.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { CUT } from '../support/guided-run.ts';
import { LESSON_IN_THREE_LANGUAGES as FILE, SHORT_LESSON } from '../support/short-lesson.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const OK = { ok: true };
const CORE = '05-both-said-yes';
const { title } = SHORT_LESSON.words;

const choice = (language: string, act = 1) => ({ kind: 'lesson-language', act, language });
const slideCue = (move: string) => ({ kind: 'slide', move, act: 1, from: 0 });
const offeredIn = (room: VirtualClass) => room.teacher.latest['lesson-languages'].offered;

/** The distinct languages of the lesson on the console, the wall and the phones. */
async function shownIn(room: VirtualClass): Promise<string[]> {
  await room.pass(500);
  const views = [room.teacher.slide, room.wall.slide, ...room.students.map(({ activity }) => activity)];
  return [...new Set(views.map(({ lesson }) => lesson.language ?? 'en'))];
}

/** Sends the cues at one instant, as a connection does after a stall. */
function together(room: VirtualClass, ...cues: object[]) {
  return room.settle(Promise.all(cues.map((cue) => room.teacher.send('cue', { ref: newRef(), cue }))));
}

test('a file’s lobby offers each of its translations, and a choice keeps the seats and outlasts a crash', async () => {
  const room = await VirtualClass.open(FILE, 3, { language: 'fr' });
  const seats = () => room.students.map(({ person }) => room.classroom.stored.roster.placeOf(person));
  const before = seats();
  expect(offeredIn(room)).toEqual(['en', 'fr', 'ja']);

  expect(await together(room, choice('ja'), choice('ja'))).toEqual([OK, OK]);
  expect(await shownIn(room)).toEqual(['ja']);
  expect([seats(), room.teacher.notes.act]).toEqual([before, 1]);

  await room.restart('kill');
  await room.join();
  expect(await shownIn(room)).toEqual(['ja']);
  expect(room.students[3].activity.lesson.title).toBe(FILE.translations.ja[title]);
  expect(room.teacher.latest['lesson-languages']).toEqual({ offered: ['en', 'fr', 'ja'], chosen: 'ja' });
  // No page is in Japanese.
  expect(room.wall.latest['language']).toEqual({ language: null });

  await together(room, choice('en'), choice('fr-CA'));
  expect(await shownIn(room)).toEqual(['fr']);
  await room.playTo('predict');
  await room.pass(500);
  expect(room.students[0].question.choices).toEqual(['Rien', 'Green']);
  expect(room.errors).toEqual([]);
});

test.each([
  ['fr', 'Est-ce que tout est clair ?', 'fr'],
  ['ja', 'Cassandra QUORUM は安全？', 'ja'],
  ['ja', 'Is everything clear?', 'en'],
])('in a lesson in %s, every screen takes the poll “%s” for %s', async (language, text, expected) => {
  const room = await VirtualClass.open(FILE, 1, { language });
  const question = { text, choices: [{ text: '1' }, { text: '2' }] };
  expect(await together(room, { kind: 'ask', question })).toEqual([OK]);
  await room.pass(500);
  for (const { lesson } of [room.teacher.slide, room.wall.slide, room.students[0].activity]) {
    expect(markText(text, lesson).lang).toBe(expected);
    expect(markText('Vote on your phone.', lesson).lang).toBe('en');
  }
});

test.each([false, true])(
  'a built-in lesson that changes its language is the one that starts in it (after a live round: %s)',
  async (isAfterLiveRound) => {
    const lessonOf = (room: VirtualClass) => room.classroom.stored.lesson.position.lesson;
    const spanish = await VirtualClass.open(CORE, 0, { isAfterLiveRound, language: 'es' });
    const room = await VirtualClass.open(CORE, 2, { isAfterLiveRound, language: 'de' });
    expect(offeredIn(room).toSorted()).toEqual(['de', 'en', 'es', 'zh-Hans']);
    await room.cue(choice('en'));
    expect(await shownIn(room)).toEqual(['en']);
    expect(room.wall.latest['language']).toEqual({ language: 'en' });
    await room.cue(choice('es'));
    expect(await shownIn(room)).toEqual(['es']);
    expect(lessonOf(room)).toEqual(lessonOf(spanish));
    expect(room.classroom.stored.history.current.lesson).toEqual(
      spanish.classroom.stored.history.current.lesson,
    );
  },
);

test('the gradebook does not depend on the language that was chosen', async () => {
  const gradebookAfter = async (...cues: object[]) => {
    const room = await VirtualClass.open(FILE, 2);
    await together(room, ...cues);
    for (const section of ['predict', 'apply']) {
      await room.playTo(section, 'question');
      await room.pass(500);
      for (const [index, student] of room.students.entries()) await room.vote(student, index);
    }
    await room.playTo('summary');
    const { questions, students } = gradebookOf(room.classroom.stored);
    return { questions, students };
  };
  const english = await gradebookAfter();
  expect(english.questions).toHaveLength(2);
  expect(await gradebookAfter(choice('ja'), choice('fr'))).toEqual(english);
});

test('a choice is refused if the lesson lacks the language, has just started, or has been replaced', async () => {
  const room = await VirtualClass.open(FILE, 1, { language: 'fr' });
  const tooLate = { ok: false, reason: 'stale-press' };
  for (const language of ['de', 'hi', 'jp'])
    expect(await room.cue(choice(language))).toMatchObject({
      message: expect.stringContaining('en, fr, ja'),
    });
  expect(await together(room, slideCue('next'), choice('ja'))).toMatchObject([OK, tooLate]);
  await room.press('back');
  expect(await room.cue(choice('ja'))).toMatchObject(tooLate);
  await room.press('restart');
  expect(await room.cue(choice('ja'))).toMatchObject(tooLate);
  expect(await shownIn(room)).toEqual(['fr']);
  await room.press('free-play');
  expect(await room.cue(choice('ja', 3))).toMatchObject(tooLate);
  expect(room.teacher.latest['lesson-languages']).toEqual({ offered: [], chosen: null });
});

test('a lesson that starts right after a choice has that language, and forgets a cut in its lobby', async () => {
  const room = await VirtualClass.open(FILE, 1);
  await room.settle(room.teacher.send('command', { ref: newRef(), command: CUT }));
  await room.pass(500);
  expect(await together(room, choice('ja'), slideCue('next'))).toEqual([OK, OK]);
  expect(await shownIn(room)).toEqual(['ja']);
  expect([room.teacher.notes.act, room.teacher.slide.index]).toEqual([2, 1]);
});

test('a restart keeps the language, unless it names another one that the lesson has', async () => {
  const room = await VirtualClass.open(CORE, 1, { language: 'de' });
  const restartIn = async (language?: string) => {
    const cue = { ...slideCue('restart'), act: room.teacher.notes.act, language };
    expect(await room.cue(cue)).toEqual(OK);
    return shownIn(room);
  };
  await room.cue({ kind: 'language', language: 'es' });
  expect(await shownIn(room)).toEqual(['de']);
  expect(await restartIn()).toEqual(['de']);
  expect(await restartIn('jp')).toEqual(['de']);
  expect(await restartIn('zh-CN')).toEqual(['zh-Hans']);
  expect(await restartIn('en')).toEqual(['en']);
});

test('a copy of a built-in lesson has its translations, unless a line has been reworded', async () => {
  const builtIn = BUILT_IN.find(({ id }) => id === CORE);
  const room = await VirtualClass.open(
    { ...builtIn, words: { ...builtIn.words, hint: 'An older hint.' } },
    1,
  );
  await room.pass(500);
  expect(offeredIn(room)).toEqual(['en']);
  expect(await room.cue(choice('de'))).toMatchObject({ ok: false });
  await room.cue({ ...slideCue('restart'), language: 'de' });
  expect(await shownIn(room)).toEqual(['en']);

  await room.give(builtIn);
  await room.restart('kill');
  await room.pass(500);
  expect(offeredIn(room)).toContain('de');
  expect(await room.cue(choice('de', 3))).toEqual(OK);
  expect(await shownIn(room)).toEqual(['de']);
});

test('a file is offered only its own languages, whatever its ID and its tags', async () => {
  const builtIn = BUILT_IN.find(({ id }) => id === CORE);
  const room = await VirtualClass.open({ ...builtIn, words: { ...builtIn.words, title: 'Mine' } });
  expect(offeredIn(room)).toEqual(['en']);

  await room.give({ ...SHORT_LESSON, language: 'nl', translations: { jp: FILE.translations.ja } });
  expect(offeredIn(room)).toEqual(['nl', 'jp']);
  await room.cue(choice('jp', 2));
  expect(await shownIn(room)).toEqual(['jp']);

  // As release 0.10.0 stored a translated file.
  await room.give(translateLesson(room.classroom.stored.lesson.position.lesson, 'fr', FILE.translations.fr));
  expect(offeredIn(room)).toEqual(['nl', 'fr']);
  await room.cue(choice('nl', 3));
  expect(room.wall.slide.lesson.title).toBe(title);
});
