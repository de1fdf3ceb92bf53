import { expect, test } from 'vitest';
import { startRow } from '#client/src/pages/console/state/plan/start-row.ts';
import { POLL } from './interrupted-class.ts';
import { lesson, pause, planOf, question, round } from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';
import { nameOnWall } from './wall-diary.ts';

const WEEK_MS = 7 * 24 * 3600_000;
const HASH = 'a'.repeat(32);
const SPLIT_BRAIN = round('r', 'live-class', ['split-brain']);

const slides = (id: string, first: number, last: number) => ({
  ...pause(id),
  pdf: { hash: HASH, name: 'lecture.pdf', pageCount: 9, first, last },
});
const page = (number: number) => `page ${number} of ${HASH}`;
const kindsOf = ({ classroom }: PlannedClass) => classroom.sequence.entries.map(({ kind }) => kind);
const statesOf = ({ classroom }: PlannedClass) => classroom.plan.standing.rows.map(({ state }) => state);

/** Opens the class, and presses the large button so often. */
async function teach(items: object[], presses: number): Promise<PlannedClass> {
  const planned = await PlannedClass.open(planOf(items));
  localStorage.setItem(`quorum-call:pdf:${HASH}`, String(Date.now()));
  for (let press = 0; press < presses; press++) await planned.press();
  return planned;
}

async function nextWeek(planned: PlannedClass): Promise<void> {
  await planned.settle(planned.classroom.finishForToday());
  await planned.restart(WEEK_MS);
  await planned.continue();
}

test.each([
  ['round', SPLIT_BRAIN],
  ['lesson', lesson('l')],
])('after one press too many, the %s waits, and leaves no entry if it is never played', async (_, part) => {
  const planned = await teach([slides('a', 1, 2), part, round('other', 'live-reads')], 2);
  await planned.quietly(async () => {
    await planned.press();
    await planned.back();
    expect([nameOnWall(planned), new Set(planned.onPhones)]).toEqual([page(2), new Set([''])]);
    expect(planned.room.tab.phones[0].latest.part.shownPage.number).toBe(2);
    await planned.pass(3000);
    const requests = () => planned.taught.clusterConsole.live.simulation.world.operations.length;
    const before = requests();
    await planned.pass(9000);
    expect(requests(), 'the bots wait').toBe(before);
    await planned.settle(startRow(planned.classroom, planned.classroom.plan.standing.rows[2].item));
  });
  expect([nameOnWall(planned), statesOf(planned)]).toEqual(['reads', ['done', 'to-come', 'running']]);
  expect(planned.classroom.sequence.entries).toMatchObject([{ kind: 'pages' }, { setup: 'reads' }]);
});

test('phones keep an open vote, and its answer stays hidden if the class moves on without it', async () => {
  const planned = await teach([slides('a', 1, 1), question('q'), slides('b', 2, 3)], 2);
  await planned.back();
  const { text } = question('q').question;
  expect([nameOnWall(planned), planned.onPhones]).toEqual([page(1), [text, text]]);
  const { latest } = planned.room.tab.phones[0];
  expect([latest.question.question.is, latest.part.shownPage]).toEqual(['open', undefined]);

  await planned.settle(startRow(planned.classroom, planned.classroom.plan.next));
  await planned.back();
  const { content } = planned.taught.wall.earlier;
  expect(content).toMatchObject({
    question: { text, is: 'closed', right: null, counts: null, quiz: { key: null } },
  });
});

test('a question that one press too many has asked can be withdrawn, and is still to come', async () => {
  const planned = await teach([slides('a', 1, 1), question('q')], 1);
  await planned.quietly(async () => {
    await planned.press();
    await planned.back();
    const { status, buttons } = planned.taught.activity;
    expect(status).toEqual(['The vote is still open on the phones.']);
    await planned.settle(
      Promise.resolve(buttons.moves.find(({ label }) => label.startsWith('Withdraw')).press()),
    );
  });
  expect([nameOnWall(planned), statesOf(planned), kindsOf(planned)]).toEqual([
    page(1),
    ['done', 'to-come'],
    ['pages'],
  ]);
  expect(planned.room.tab.phones[0].latest.question.question).toBeNull();
});

test('after a jump to a result, the large button returns to the present', async () => {
  const planned = await teach([SPLIT_BRAIN, slides('a', 1, 4)], 0);
  await planned.playToEnd();
  for (let press = 0; press < 3; press++) await planned.press();
  const { sequence } = planned.classroom;
  await planned.settle(sequence.jumpTo({ entry: sequence.entries[0].id, step: 1 }));
  expect(nameOnWall(planned)).toBe('split-brain');
  await planned.press();
  expect(nameOnWall(planned)).toBe(page(3));
});

test('a question about an earlier slide has that slide beside it, now and when it is shown again', async () => {
  const planned = await teach([slides('a', 1, 4)], 3);
  const { classroom, taught } = planned;
  expect(classroom.sequence.goToSlide(4), 'slide 4 has not been shown').toBe(false);
  classroom.sequence.goToSlide(1);
  await planned.pass();
  expect(classroom.plan.standing.rows[0]).toMatchObject({ page: 1, lastShownPage: 3 });
  await planned.settle(classroom.cues.interrupt({ ...POLL, keepsPicture: true }, 0));
  const wallHas = () => [
    taught.wall.classroom.poll?.text,
    taught.wall.present.classroom.summary.shownPage.number,
  ];
  expect(wallHas()).toEqual([POLL.text, 1]);
  for (let press = 0; press < 3; press++) await planned.press();
  expect(wallHas()).toEqual([undefined, 4]);
  await planned.back();
  expect(wallHas()).toEqual([POLL.text, 1]);
});

test('a second console finds the position, and quick presses all count', async () => {
  const planned = await teach([slides('a', 1, 6)], 5);
  for (const line of planned.room.network.lines) line.delayMs = () => 400;
  planned.taught.activity.clicker.next();
  for (let press = 0; press < 4; press++) planned.taught.activity.clicker.back();
  await planned.pass(3000);
  expect(nameOnWall(planned)).toBe(page(2));
  const other = await planned.room.openConsole();
  await planned.pass(3000);
  expect(other.classroom.sequence.lookingAt).toEqual(planned.classroom.sequence.lookingAt);
  expect(other.classroom.sequence.lookingAt).not.toBeNull();
});

test('next week, Back stops at the first part, and last week’s round can be shown with its picture hidden', async () => {
  const planned = await teach([SPLIT_BRAIN, pause('a'), pause('b')], 0);
  const { classroom, taught } = planned;
  await planned.playToEnd();
  await planned.settle(classroom.cues.canvas('hide', classroom.canvas.picture.number));
  await nextWeek(planned);
  await planned.press();
  expect([nameOnWall(planned), taught.activity.buttons.back?.press]).toEqual(['title Slides a', undefined]);
  expect(kindsOf(planned)).toEqual(['round', 'ending', 'slides']);

  await planned.settle(classroom.sequence.show({ entry: classroom.sequence.entries[0].id, step: 1 }));
  expect(taught.wall.earlier.content).toMatchObject({ chapter: { round: { isHidden: true, colours: [] } } });
  expect(planned.button.label).toBe('Return to “Slides a”');
  await planned.press();
  expect([nameOnWall(planned), kindsOf(planned)]).toEqual(['title Slides a', ['round', 'ending', 'slides']]);
});

test('a round whose recording is gone is shown by its title', async () => {
  const planned = await teach([SPLIT_BRAIN, lesson('l')], 0);
  await planned.playToEnd();
  const [{ id }] = planned.classroom.summary.clusters;
  await planned.press();
  const { tab } = planned.room;
  tab.chunks = tab.chunks.filter(({ file }) => file !== `recording/${id}`);
  await planned.restart();
  await planned.back();
  expect(planned.taught.wall.earlier).toMatchObject({
    entry: { setup: 'split-brain' },
    content: { kind: 'title' },
  });
});

test('a deck that is continued next week leafs back into last week’s slides, and forward again', async () => {
  const planned = await teach([slides('a', 1, 6)], 2);
  await nextWeek(planned);
  const isCodeShown = () => planned.taught.wall.present.classroom.summary.isBetweenMeetings === true;
  expect([isCodeShown(), planned.taught.activity.isLobby]).toEqual([true, true]);
  const seen = [nameOnWall(planned)];
  for (const move of [
    'press',
    'press',
    'back',
    'back',
    'back',
    'press',
    'press',
    'press',
    'press',
  ] as const) {
    await planned[move]();
    seen.push(nameOnWall(planned));
  }
  expect(seen).toEqual([2, 3, 4, 3, 2, 1, 2, 3, 4, 5].map(page));
  expect(isCodeShown()).toBe(false);
});

test('Finish for today by mistake does not split the meeting', async () => {
  const planned = await teach([pause('a'), pause('b')], 1);
  await planned.settle(planned.classroom.finishForToday());
  await planned.back();
  expect(nameOnWall(planned)).toBe('title Slides a');
  await planned.press();
  expect(nameOnWall(planned)).toBe('ending');
  for (let press = 0; press < 2; press++) await planned.press();
  expect([nameOnWall(planned), kindsOf(planned)]).toEqual(['title Slides b', ['slides', 'slides']]);
});

test.each([
  ['lesson', lesson('x')],
  ['question', question('x')],
  ['round', SPLIT_BRAIN],
])('while a %s is repeated, the console asks before it shows the earlier answer', async (kind, part) => {
  const planned = await teach([part, pause('end')], kind === 'question' ? 1 : 0);
  const { classroom, taught } = planned;
  await planned.playToEnd();
  await planned.settle(startRow(classroom, classroom.plan.standing.rows[0].item));
  await planned.back();
  expect([taught.wall.earlier, classroom.sequence.confirming]).toEqual([null, expect.any(Object)]);
  classroom.sequence.answerConfirmation(true);
  await planned.pass(1500);
  expect(taught.wall.earlier.content.kind).toBe(kind === 'question' ? 'question' : 'result');
});

test('Back from a question in the middle of a round shows that round as it runs', async () => {
  const planned = await teach([SPLIT_BRAIN], 1);
  await planned.pass(6000);
  const { wall } = planned.taught;
  await planned.settle(planned.classroom.cues.interrupt(POLL, 0));
  wall.notice();
  expect(wall.view).toBe('poll');
  await planned.back();
  expect([wall.earlier.content.kind, wall.view]).toEqual(['running', 'one']);
});
