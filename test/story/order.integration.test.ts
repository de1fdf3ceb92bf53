import { expect, test } from 'vitest';
import { chaptersOfMeeting } from '#client/src/pages/class/overview/meeting-chapters.ts';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { meetingEndingOf } from '#server/classrooms/views/meeting-ending.ts';
import { parsePlan } from '#shared/plans/parse-plan.ts';
import { readyForm } from '#shared/round/ready-form.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { HASH, slides } from '../slides/slide-requests.ts';
import { CUT } from '../support/guided-run.ts';
import { overviewIn } from '../support/overview.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';
import { ServedClass, textOf } from './served-class.ts';

const poll = (text: string, keepsPicture?: true) => ({
  text,
  choices: [{ text: 'No' }, { text: 'Yes' }],
  ...(keepsPicture && { keepsPicture }),
});
const ITEMS = [
  slides('intro', 1, 3),
  { id: 'history', kind: 'question', question: poll('Is this history linearizable?', true), key: 1 },
  { id: 'live', kind: 'round', part: 'live-class' },
  slides('rest', 5, 9),
  { id: 'bank', kind: 'question', question: poll('May a bank choose AP?'), key: 0 },
];

/** A teacher who follows `ITEMS`, with four students who wait in the cluster of the first round. */
class Lecture {
  readonly room: VirtualClass;

  constructor(room: VirtualClass) {
    this.room = room;
  }

  static async open(): Promise<Lecture> {
    const room = await VirtualClass.open({ form: readyForm({ system: 'etcd', workload: 'canvas' }, 4) }, 4);
    const plan = parsePlan({ version: 3, id: 'mine', title: 'My lecture', items: ITEMS });
    await room.settle(room.classroom.instructorActions.setPlan(plan, { restarts: false }));
    return new Lecture(room);
  }

  async cue(cue: object): Promise<void> {
    expect(await this.room.cue(cue)).toMatchObject({ ok: true });
    await this.room.pass(1000);
  }

  async show(item: string, ...laterPages: number[]): Promise<void> {
    await this.cue({ kind: 'plan-item', item });
    for (const page of laterPages)
      expect(await this.room.settle(this.room.teacher.send('turn-page', { item, page }))).toEqual({
        ok: true,
      });
  }

  /** The first student answers Yes, and the second No. */
  async ask(cue: object, isRevealed = true): Promise<void> {
    await this.cue({ kind: 'ask', interrupts: true, ...cue });
    for (const [index, choice] of [1, 0].entries()) await this.room.vote(this.room.students[index], choice);
    await this.cue({ kind: isRevealed ? 'reveal' : 'dismiss' });
  }

  askPlanned(item: string, isRevealed = true): Promise<void> {
    const { question, key } = ITEMS.find(({ id }) => id === item) as { question: object; key: number };
    return this.ask({ question, key, item }, isRevealed);
  }

  openRound(): Promise<void> {
    return this.cue({ kind: 'ready-setup', setup: 'quorum-loss', item: 'live' });
  }

  async playRound(): Promise<void> {
    await this.openRound();
    const painting = new PaintingClass(this.room);
    await this.room.pass(5000);
    await painting.move('predict');
    await painting.vote(2);
    await painting.command(CUT);
    await this.room.pass(4000);
    await painting.paintOnBothSides(1, 2);
    await painting.healAndReveal();
  }

  finish(): Promise<void> {
    return this.cue({ kind: 'saved-notice', shown: true });
  }

  async nextWeek(): Promise<void> {
    await this.room.later(7 * 24);
    for (const student of this.room.students) await this.room.comeBack(student);
  }
}

const titlesOf = (sections): string[] => sections.filter(({ chapter }) => chapter).map(({ title }) => title);
const ROUND = expect.stringMatching(/^Round 1: [^(]*$/);

test('slides, questions and a round are told as the wall showed them, without the cluster in which students waited', async () => {
  const lecture = await Lecture.open();
  await lecture.show('intro', 2, 3);
  await lecture.askPlanned('history');
  await lecture.playRound();
  await lecture.ask({ question: poll('Did that surprise you?') });
  await lecture.show('rest', 6);
  await lecture.askPlanned('bank');

  const served = await ServedClass.of(lecture.room);
  const { story, sections } = await served.read();
  expect(titlesOf(sections)).toEqual([
    'Slides intro · Slides 1 to 3',
    'Question about slide 3',
    ROUND,
    'Slides rest · Slides 5 to 6',
    'Question',
  ]);
  expect(sections[2].questions.at(-1).text).toBe('Did that surprise you?');
  expect(textOf(sections[1].steps[0])).toContain('That slide is not included');
  expect(textOf(sections[4].steps[0])).not.toContain('not included');
  expect(JSON.stringify(story)).not.toMatch(new RegExp(`lecture\\.pdf|${HASH}|Student \\d`));

  const ownAnswers = async (index: number) => {
    const own = (await served.read(lecture.room.students[index].token)).sections;
    return [own[1], own[4]].map(({ questions: [{ mine, isRight }] }) => [mine, isRight]);
  };
  expect(await ownAnswers(0)).toEqual([
    [[1], true],
    [[1], false],
  ]);
  expect(await ownAnswers(1)).toEqual([
    [[0], false],
    [[0], true],
  ]);
});

test('a round that was opened by mistake has no chapter, even when its recording is gone', async () => {
  const lecture = await Lecture.open();
  await lecture.show('intro', 2);
  await lecture.openRound();
  await lecture.ask({ question: poll('Can everybody see?') });
  await lecture.finish();

  const withoutLaterRecordings = (files: Map<string, string>) => {
    for (const name of files.keys()) if (/-2-1\.jsonl$/.test(name)) files.delete(name);
  };
  for (const edit of [undefined, withoutLaterRecordings]) {
    const { sections } = await (await ServedClass.of(lecture.room, edit)).read();
    expect(titlesOf(sections)).toEqual(['Slides intro · Slides 1 to 2', 'Question']);
  }
});

test('a question whose answer was never shown stays out of the public story', async () => {
  const lecture = await Lecture.open();
  await lecture.show('intro');
  await lecture.askPlanned('bank', false);
  const { story, sections } = await (await ServedClass.of(lecture.room)).read();
  expect(titlesOf(sections)).toEqual(['Slides intro · Slide 1']);
  expect(JSON.stringify(story)).not.toContain('bank');
});

test('each meeting has exactly its own chapters and pages, also one of only slides and a question', async () => {
  const lecture = await Lecture.open();
  const { room } = lecture;
  const endingNow = () => meetingEndingOf(room.classroom.stored, room.clock.wall());
  await lecture.show('intro', 2, 3);
  await lecture.playRound();
  await lecture.show('rest', 6);
  await lecture.finish();
  expect(endingNow().result).toMatchObject({ kind: 'round', setup: 'quorum-loss', system: 'etcd (Raft)' });

  await lecture.nextWeek();
  await lecture.show('rest', 7, 8);
  await lecture.askPlanned('bank');
  await lecture.finish();
  expect(endingNow()).toMatchObject({
    result: null,
    missed: { question: { text: 'May a bank choose AP?' } },
  });

  const { meetings } = overviewIn(room.classroom.stored);
  const { story, sections } = await (await ServedClass.of(room)).read();
  const titleOf = ({ id }): string => sections.find((section) => section.id === id).title;
  expect(meetings.map((meeting) => chaptersOfMeeting(meeting, story.chapters).map(titleOf))).toEqual([
    ['Slides intro · Slides 1 to 3', ROUND, 'Slides rest · Slides 5 to 6'],
    ['Slides rest · Slides 7 to 8', 'Question'],
  ]);
  expect(meetings).toMatchObject([0, 1].map(() => ({ plan: { id: 'mine' }, students: 4 })));
  expect(meetings[1].entries.flatMap(({ pdf }) => pdf ?? [])).toMatchObject([{ first: 7, last: 8 }]);
});

test('what the sequence has forgotten is still told, by its act', async () => {
  const lecture = await Lecture.open();
  await lecture.show('intro', 2, 3);
  await lecture.askPlanned('history');
  await lecture.playRound();
  await lecture.show('rest');
  const { stored } = lecture.room.classroom;
  const keepLastEntry = (files: Map<string, string>) => {
    const name = `${stored.id}.people.json`;
    const state = parseClassroomFile(files.get(name), stored.id);
    const sequence = { ...state.sequence, entries: state.sequence.entries.slice(-1) };
    files.set(name, serializeClassroomFile({ ...state, sequence }));
  };
  const { sections } = await (await ServedClass.of(lecture.room, keepLastEntry)).read();
  expect(titlesOf(sections).toSorted()).toEqual(['Question', ROUND, 'Slides rest · Slide 5']);
  expect(titlesOf(sections).at(-1)).toBe('Slides rest · Slide 5');
});

test('last week’s round is no part of a meeting that begins with another plan', async () => {
  const lecture = await Lecture.open();
  const { room } = lecture;
  await lecture.playRound();
  await lecture.finish();
  await lecture.nextWeek();
  const plan = parsePlan({ version: 3, id: 'next', title: 'Next week', items: [slides('new', 1, 2)] });
  await room.settle(room.classroom.instructorActions.setPlan(plan, { restarts: false }));
  await lecture.show('new');
  expect(overviewIn(room.classroom.stored).meetings).toMatchObject([
    { plan: { id: 'mine' }, entries: [{}] },
    { plan: { id: 'next' }, entries: [{ pdf: { first: 1 } }] },
  ]);
});
