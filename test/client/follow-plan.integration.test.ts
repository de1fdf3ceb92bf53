import { fireEvent, render, screen } from '@testing-library/svelte';
import { describe, expect, test } from 'vitest';
import PollDetails from '#client/src/pages/console/activities/covers/PollDetails.svelte';
import LessonFileDialog from '#client/src/pages/console/panels/plan/LessonFileDialog.svelte';
import PartsDialog from '#client/src/pages/console/panels/plan/PartsDialog.svelte';
import ReplacePlanDialog from '#client/src/pages/console/panels/plan/ReplacePlanDialog.svelte';
import { followRequest } from '#client/src/pages/console/state/follow-request.ts';
import { outlineOf } from '#client/src/pages/console/state/plan/outline.ts';
import { startItem } from '#client/src/pages/console/state/plan/start-item.ts';
import { randomAt } from '#shared/base/random.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { BUILT_IN_PLAN_IDS } from '#shared/plans/ids.ts';
import { parsePlan } from '#shared/plans/parse-plan.ts';
import { PlannedClass } from './planned-class.ts';

const WEEK_MS = 7 * 24 * 3600_000;
const SHORT_LESSONS = ['04-one-copy', '02-fourth-server', '03-everything-is-up'];
const UNPLANNED = '12-press-like-together';
const FIRST_SETUPS = {
  'live-class': 'quorum-loss',
  'live-regions': 'regions',
  'live-reads': 'reads',
  'live-shop': 'shop',
};

const question = (id: string) => ({
  id,
  kind: 'question',
  question: { text: `Question ${id} <b>?`, choices: [{ text: 'Yes' }, { text: 'Decoy' }] },
  key: 0,
});
const pause = (id: string) => ({ id, kind: 'pause', title: `Slides ${id}`, minutes: 10 });
const lesson = (id: string, part = SHORT_LESSONS[0]) => ({ id, kind: 'lesson', part });
const round = (id: string, part: string, steps?: string[]) => ({ id, kind: 'round', part, steps });
const planOf = (items: object[]) => parsePlan({ version: 1, id: 'mine', title: 'My lecture', items });
const isAsked = ({ kind }) => kind === 'question' || kind === 'case';

/** What the wall shows of an item. */
function wallTextOf(item): string {
  if (item.kind === 'question') return item.question.text;
  if (item.kind === 'case') return item.skill;
  return item.kind === 'round' ? (item.steps?.[0] ?? FIRST_SETUPS[item.part]) : item.part;
}

function wallOf({ taught: { wall } }: PlannedClass): string {
  const { shownCase, poll, slide, setup } = wall.classroom;
  const ownQuestion = poll?.text.startsWith('Question ') ? poll.text : undefined;
  return shownCase?.practiceCase.skill ?? ownQuestion ?? slide?.lesson.id ?? setup;
}

function buttonFor(item): RegExp {
  if (item === undefined) return /^Finish for today$/;
  if (item.kind === 'lesson')
    return new RegExp(`^Next lesson: ${english[item.part].title.replace('?', '\\?')}$`);
  const labels = {
    question: /^Next: your question$/,
    case: /^Next: a practice case$/,
    pause: /^Next: your slides$/,
  };
  return labels[item.kind] ?? /^Next: [A-Z]/;
}

function drawPlan(draw: (count: number) => number) {
  const pick = (options) => options[draw(options.length)];
  const kinds = [
    question,
    (id) => ({ ...question(id), key: undefined }),
    pause,
    (id) => ({ id, kind: 'case', skill: pick(['who-can-write', 'quorum-size']), level: 1 + draw(4) }),
    (id) => lesson(id, pick(SHORT_LESSONS)),
    (id) => lesson(id, pick(SHORT_LESSONS)),
    (id) => ({ id, kind: 'round', part: pick(['live-reads', 'live-shop']) }),
    (id) => ({
      id,
      kind: 'round',
      part: 'live-class',
      steps: pick([['split-brain'], ['quorum-loss', 'compare']]),
    }),
  ];
  return planOf(Array.from({ length: 6 + draw(3) }, (_, index) => pick(kinds)(`i${index}`)));
}

/** The test's own record of a class, kept without the product's functions. */
class Diary {
  readonly items;
  readonly done = new Set<object>();
  place = -1;

  constructor(items) {
    this.items = items;
  }

  get toCome() {
    return this.items.filter((item, index) => index > this.place && !this.done.has(item));
  }

  note(item): void {
    this.done.add(item);
    if (!isAsked(item)) this.place = this.items.indexOf(item);
  }
}

async function expectAgreement(planned: PlannedClass, diary: Diary, wall: string): Promise<void> {
  const { toCome, items } = diary;
  expect(wallOf(planned), 'the wall').toBe(wall);
  expect(planned.classroom.plan.position.next?.id, 'the console').toBe(toCome[0]?.id);
  const states = await planned.statesOnPage();
  expect(
    items.filter((_, index) => / min$/.test(states[index] ?? '')),
    'the class’s page',
  ).toEqual(toCome);
}

describe('a drawn plan', () => {
  const EVENTS = ['skip', 'early question', 'unplanned lesson', 'restart', 'week'] as const;
  const happened = new Set<string>();

  test.each([1, 2, 3, 4, 5, 6])(
    'seed %i is followed to its end by the large button',
    { timeout: 240_000 },
    async (seed) => {
      let draws = 0;
      const draw = (count: number) => (randomAt(seed, draws++) >>> 0) % count;
      const plan = drawPlan(draw);
      const diary = new Diary(plan.items);
      const planned = await PlannedClass.open(plan);
      const { classroom } = planned;
      const [first] = plan.items;
      if (first.kind === 'round' || first.kind === 'lesson') diary.note(first);
      /** What a question or a pause leaves on the wall. */
      let beneath = wallOf(planned);
      let wall = beneath;

      async function expectStarted(item): Promise<void> {
        diary.note(item);
        if (!isAsked(item) && item.kind !== 'pause') beneath = wallTextOf(item);
        wall = isAsked(item) ? wallTextOf(item) : beneath;
        await expectAgreement(planned, diary, wall);
        if (item.kind === 'pause') expect(planned.taught.activity.title).toBe(item.title);
        expect(
          outlineOf(classroom).filter(({ isCurrent }) => isCurrent),
          'the footer',
        ).toHaveLength(1);
      }

      for (let turn = 0; ; turn++) {
        await planned.playToEnd();
        expect(planned.button.label).toMatch(buttonFor(diary.toCome[0]));
        await expectAgreement(planned, diary, wall);
        if (diary.toCome.length === 0) break;
        const [next, ...later] = diary.toCome;
        const event = turn % 2 === 0 ? EVENTS[(seed + turn / 2) % EVENTS.length] : null;
        const farther = later.find((item) => item.kind === 'round' || item.kind === 'lesson');
        const early = later.find(isAsked);

        if (event === 'skip' && farther !== undefined) {
          if (wall !== beneath) await planned.settle(classroom.cues.question('dismiss'));
          await planned.settle(startItem(classroom, farther));
          await expectStarted(farther);
        } else if (event === 'early question' && early !== undefined) {
          await planned.settle(startItem(classroom, early));
          await expectStarted(early);
          await planned.playToEnd(/^Back to /);
          await planned.press();
          wall = beneath;
        } else if (event === 'unplanned lesson') {
          await planned.settle(classroom.plan.give(UNPLANNED));
          wall = beneath = UNPLANNED;
        } else if (event === 'restart') {
          await planned.restart();
        } else if (event === 'week') {
          const isAfterLesson = classroom.slide?.section === 'summary' && !classroom.plan.standing.isPaused;
          await planned.settle(classroom.finishForToday());
          await planned.restart(WEEK_MS);
          await planned.continue();
          if (isAfterLesson && (next.kind === 'round' || next.kind === 'lesson')) await expectStarted(next);
        } else {
          await planned.press();
          await expectStarted(next);
          continue;
        }
        happened.add(event);
      }
      await planned.press();
      expect(planned.taught.wall.classroom.summary.isFinishedForToday).toBe(true);
      expect(planned.room.tab.errors).toEqual([]);
    },
  );

  test('the seeds have met every kind of event', () => {
    expect([...happened].sort()).toEqual([...EVENTS].sort());
  });
});

test.each([
  ['the same lesson', lesson('a'), lesson('b')],
  ['the shop', round('a', 'live-shop'), round('b', 'live-shop')],
  [
    'painting, with other ticks,',
    round('a', 'live-class', ['quorum-loss']),
    round('b', 'live-class', ['split-brain', 'compare']),
  ],
])('%s is played twice in a row, each time from its start', { timeout: 240_000 }, async (_, ...items) => {
  const plan = planOf([...items, pause('c')]);
  const planned = await PlannedClass.open(plan);
  const { classroom } = planned;
  const diary = new Diary(plan.items);
  for (const [index, item] of plan.items.slice(0, 2).entries()) {
    if (index > 0) {
      const { act } = classroom.summary;
      await planned.restart();
      await planned.press();
      expect(classroom.summary.act).toBe(act + 1);
    }
    diary.note(item);
    await expectAgreement(planned, diary, wallTextOf(item));
    expect(planned.button.isOnward).not.toBe(true);
    expect(classroom.canvas?.paintingSteps ?? undefined).toEqual(item.steps);
    expect(outlineOf(classroom).findIndex(({ isCurrent }) => isCurrent)).toBe(index);
    await planned.playToEnd();
    expect(planned.button.label).toMatch(buttonFor(diary.toCome[0]));
  }
});

test('a prepared question can keep the picture, and can have a number as its answer', async () => {
  const beside = { ...question('b'), question: { ...question('b').question, keepsPicture: true } };
  const numeric = { ...question('c'), question: { text: 'Question c', number: { min: 0, max: 9 } }, key: 7 };
  const planned = await PlannedClass.open(
    planOf([round('a', 'live-class', ['split-brain']), beside, numeric]),
  );
  const { wall } = planned.taught;
  await planned.playToEnd();
  await planned.press();
  expect([wall.pollWithPicture?.text, wall.view]).toEqual([beside.question.text, 'one']);
  await planned.playToEnd();
  await planned.press();
  expect([wallOf(planned), wall.pollWithPicture]).toEqual(['Question c', null]);
  expect(wall.classroom.poll).toMatchObject({ kind: 'number', is: 'open' });
  render(PollDetails, { clusterConsole: planned.taught.clusterConsole });
  expect(screen.queryByText(/The answer is/), 'students may see the console').toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: 'Show the answer on this screen only' }));
  screen.getByText(/The answer is 7/);
  await fireEvent.click(screen.getByRole('button', { name: 'Hide the answer' }));
  await planned.playToEnd();
  screen.getByText(/The answer is 7/);
  expect(wall.classroom.poll.span.found).toBe(7);
  expect(planned.button.label).toBe('Finish for today');
});

describe.each([
  ['another plan', 'plan', 'other'],
  ['its plan again', 'changed-plan', 'mine'],
])('teaching a class %s', (_, kind, id) => {
  const stored = planOf([lesson('a'), question('b'), question('c')]);

  async function teach(planned: PlannedClass, items: object[]) {
    const plan = { ...planOf(items), id };
    const following = followRequest(planned.classroom, { kind, plan });
    await planned.pass();
    return { plan, following };
  }

  test('asks before an unasked question is lost, and can keep the class’s plan', async () => {
    const planned = await PlannedClass.open(stored);
    render(ReplacePlanDialog, { classroom: planned.classroom });
    const reworded = { ...question('x'), id: 'c' };
    for (const answer of ['Keep the class’s plan', 'Replace the plan']) {
      const { plan, following } = await teach(planned, [lesson('a'), question('b'), reworded]);
      screen.getByText(/has a question that you haven’t asked/);
      expect(document.body.innerHTML).not.toContain('Question c');
      expect((await planned.progress()).teachingPlan).toEqual(stored);
      await fireEvent.click(screen.getByRole('button', { name: answer }));
      await planned.settle(following);
      const teachingPlan = answer.startsWith('Keep') ? stored : plan;
      expect(await planned.progress()).toMatchObject({ teachingPlan, started: ['a'] });
    }
  });

  test('does not ask about a question that was asked, or that the new plan has', async () => {
    const planned = await PlannedClass.open(stored);
    await planned.settle(startItem(planned.classroom, stored.items[1]));
    const { plan, following } = await teach(planned, [lesson('a'), { ...question('c'), id: 'moved' }]);
    expect(planned.classroom.plan.replacing).toBeNull();
    await planned.settle(following);
    expect((await planned.progress()).teachingPlan).toEqual(plan);
  });
});

const ENDS = { demo: /^Finish/, lecture: /^Finish/, 'class-3': /^End class/, 'week-10': /^Finish/ };

test.each(BUILT_IN_PLAN_IDS)(
  'the built-in plan %s is played to its end',
  { timeout: 240_000 },
  async (id) => {
    const plan = builtInPlan(id);
    const planned = await PlannedClass.open(plan);
    for (const [index, item] of plan.items.entries()) {
      if (index > 0) await planned.press();
      if (item.kind !== 'pause') expect(wallOf(planned)).toBe(wallTextOf(item));
      await planned.playToEnd();
    }
    expect(planned.button.label).toMatch(ENDS[id] ?? /^Start (meeting|“Week) /);
    expect((await planned.progress()).started).toEqual(plan.items.map((item) => item.id));
    if (id in ENDS) return;
    await planned.press();
    const { teachingPlan, started } = await planned.progress();
    expect(teachingPlan.id).toBe(BUILT_IN_PLAN_IDS[BUILT_IN_PLAN_IDS.indexOf(id) + 1]);
    expect([started, planned.taught.activity.isLobby]).toEqual([[teachingPlan.items[0].id], true]);
  },
);

test('the next question or pause leads on from the middle of a lesson, and offers the way back', async () => {
  const plan = planOf([lesson('a'), question('b'), pause('c'), lesson('d')]);
  const planned = await PlannedClass.open(plan);
  await planned.press();
  const { index } = planned.classroom.slide;
  for (const item of plan.items.slice(1, 3)) {
    await planned.settle(startItem(planned.classroom, item));
    const { title, steps } = planned.taught.activity;
    expect([title, steps]).toEqual([item.title ?? 'Your question', null]);
    await planned.playToEnd();
    expect(planned.button.label).toMatch(buttonFor(plan.items[plan.items.indexOf(item) + 1]));
    const back = planned.taught.activity.buttons.moves.find(({ label }) => label === 'Back to the lesson');
    await planned.settle(back.press());
    expect([wallOf(planned), planned.classroom.slide.index]).toEqual([SHORT_LESSONS[0], index]);
  }
  await planned.playToEnd();
  expect(planned.button.label).toMatch(/^Next lesson/);
});

test('Go to another part lists the plan as text and without answers, and asks a question by one press', async () => {
  const planned = await PlannedClass.open(planOf([lesson('a'), pause('b'), question('c')]));
  const { classroom } = planned;
  render(PartsDialog, { classroom });
  classroom.overlay = 'lessons';
  await planned.pass();
  const rows = () =>
    screen.getAllByRole('listitem').map((row) => row.textContent.replace(/\s+/g, ' ').trim());
  expect(rows()).toEqual([
    expect.stringMatching(/ On the wall$/),
    'Slides b Your slides · 10 min Start',
    'Question c <b>? Your question · 3 min Ask',
  ]);
  screen.getByText('My lecture · 13 minutes to come');
  expect(document.body.innerHTML).not.toMatch(/Decoy|SCORM|homework/i);
  classroom.view = 'mirror';
  await planned.pass();
  expect(document.body.innerHTML, 'the class sees this screen').not.toContain('Question c');
  await fireEvent.click(screen.getByRole('button', { name: 'Ask: Your question' }));
  await planned.pass();
  expect([wallOf(planned), classroom.overlay]).toEqual(['Question c <b>?', null]);
});

test('on a computer without its draft, an own lesson asks for its file', async () => {
  const own = { id: 'a', kind: 'own-lesson', draft: 'elsewhere', title: 'Mine', minutes: 5 };
  const planned = await PlannedClass.open(planOf([own, pause('b')]));
  render(LessonFileDialog, { classroom: planned.classroom });
  expect(planned.button.label).toBe('Next lesson: Mine');
  await planned.press();
  const [id] = SHORT_LESSONS;
  const contents = { ...LESSONS.find((one) => one.id === id), id: 'mine', words: english[id] };
  const files = [new File([JSON.stringify(contents)], 'mine.json')];
  await fireEvent.change(screen.getByLabelText('Lesson file'), { target: { files } });
  for (let waited = 0; wallOf(planned) !== 'mine' && waited < 500; waited++) await planned.pass();
  expect(planned.classroom.plan.standing.started).toEqual(['a']);
  await planned.playToEnd();
  expect([planned.button.label, planned.classroom.plan.missingLesson]).toEqual(['Next: your slides', null]);
});
