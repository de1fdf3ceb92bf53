import { fireEvent, render, screen } from '@testing-library/svelte';
import { describe, expect, test } from 'vitest';
import ForgetDialog from '#client/src/features/own-classes/keys/ForgetDialog.svelte';
import { saveRecentClassroom } from '#client/src/features/own-classes/recent.ts';
import { GOALS } from '#client/src/features/own-question/presets.ts';
import MeetingEnding from '#client/src/features/wall/ending/MeetingEnding.svelte';
import { whereaboutsOf } from '#client/src/features/wall/round/whereabouts.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import PollDetails from '#client/src/pages/console/activities/covers/PollDetails.svelte';
import LessonFileDialog from '#client/src/pages/console/panels/plan/LessonFileDialog.svelte';
import PlanBar from '#client/src/pages/console/panels/plan/PlanBar.svelte';
import NextMeeting from '#client/src/pages/class/overview/NextMeeting.svelte';
import ReplacePlanDialog from '#client/src/pages/console/panels/plan/ReplacePlanDialog.svelte';
import { followRequest } from '#client/src/pages/console/state/follow-request.ts';
import { skipTo, startRow } from '#client/src/pages/console/state/plan/start-row.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { BUILT_IN_PLAN_IDS } from '#shared/plans/ids.ts';
import { realMinutesOf } from '#shared/plans/clock.ts';
import { rowsOf } from '#shared/plans/rows.ts';
import { slides } from '../slides/slide-requests.ts';
import { OverviewPage } from './overview-page.ts';
import {
  buttonFor,
  lesson,
  pause,
  planOf,
  question,
  round,
  SHORT_LESSONS,
  wallTextOf,
} from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';

const statesOf = ({ classroom }: PlannedClass) => classroom.plan.standing.rows.map(({ state }) => state);

test.each([
  ['the same lesson', lesson('a'), lesson('b')],
  ['the shop', round('a', 'live-shop'), round('b', 'live-shop')],
  [
    'a round of the live class',
    round('a', 'live-class', ['split-brain']),
    round('b', 'live-class', ['split-brain']),
  ],
])('%s is played twice in a row, each time from its start', { timeout: 240_000 }, async (_, ...items) => {
  const plan = planOf([...items, pause('c')]);
  const planned = await PlannedClass.open(plan);
  const { classroom } = planned;
  await planned.playToEnd();
  const { act } = classroom.summary;
  await planned.restart();
  await planned.playToEnd();
  await planned.press();
  expect([classroom.summary.act, planned.onWall]).toEqual([act + 1, wallTextOf(items[1])]);
  expect(statesOf(planned)).toEqual(['done', 'running', 'to-come']);
  expect(planned.button.isOnward).not.toBe(true);
  await planned.playToEnd();
  expect(planned.button.label).toBe('Next: your slides');
});

/** For each meeting, the first and the last page of each run that its file may include. */
const pagesIn = (meetings) =>
  meetings.map(({ entries }) => entries.flatMap(({ pdf }) => (pdf ? [[pdf.first, pdf.last]] : [])));

test('without its PDF, a lecture goes on by titles, and no page of those counts as shown', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 5), question('q'), slides('b', 6, 9)]));
  await planned.press();
  expect([planned.onWall, planned.button.label]).toEqual(['Slides a', 'Next: your question']);
  await planned.settle(Promise.resolve(planned.classroom.slides.turnForward()));
  for (const page of [2, 3, 4]) {
    expect([planned.classroom.slides.open.page, planned.button.label]).toEqual([page, 'Next slide']);
    await planned.press();
  }
  await planned.quietly(async () => {
    await planned.press();
    expect([planned.onWall, statesOf(planned)]).toEqual([
      question('q').question.text,
      ['done', 'running', 'to-come'],
    ]);
  });
  await planned.playToEnd();
  await planned.press();
  expect([planned.onWall, statesOf(planned)]).toEqual(['Slides b', ['done', 'done', 'running']]);
  await planned.press();
  expect(statesOf(planned)).toEqual(['done', 'done', 'done']);
  const { meetings } = await planned.room.settle(planned.classroom.fetchOverview());
  expect(pagesIn(meetings)).toEqual([[[1, 5]]]);
  expect(planned.classroom.sequence.entries).toContainEqual(
    expect.objectContaining({ kind: 'slides', title: 'Slides b' }),
  );
});

test('slides that are left midway resume after the furthest page that was shown, also after being left out', async () => {
  const plan = planOf([slides('a', 1, 5), lesson('b', '04-one-copy')]);
  const planned = await PlannedClass.open(plan);
  const { classroom } = planned;
  const start = (index: number) => planned.settle(startRow(classroom, plan.items[index]));
  await planned.press();
  await start(1);
  expect(classroom.plan.standing.rows).toMatchObject([
    { state: 'to-come', resumesAt: 2 },
    { state: 'running' },
  ]);
  await start(0);
  await planned.settle(Promise.resolve(classroom.slides.turnForward()));
  await planned.back();
  await planned.settle(classroom.cues.planItem(null));
  for (const move of ['leave-out', 'bring-back'] as const)
    await planned.settle(classroom.cues.planRow(move, 'a'));
  await planned.restart();
  await new OverviewPage(planned).press(/^Slide 4/);
  screen.getByText('Resumes at slide 4');
  await start(0);
  expect([classroom.slides.open.page, classroom.plan.standing.teachingPlan]).toEqual([4, plan]);
  const { meetings } = await planned.room.settle(classroom.fetchOverview());
  expect(pagesIn(meetings)).toEqual([[[1, 4]]]);
});

test.each([
  ['slides', pause('a')],
  ['a question', question('a')],
])(
  'after Again on %s, the large button returns to the round that one press too many began',
  async (_, first) => {
    const plan = planOf([first, round('b', 'live-reads'), question('c')]);
    const planned = await PlannedClass.open(plan);
    await planned.press();
    await planned.playToEnd();
    await planned.quietly(async () => {
      await planned.press();
      await planned.settle(startRow(planned.classroom, plan.items[0]));
      await planned.playToEnd(/^(Back to|Next:)/);
      expect(planned.button.label).toBe('Back to the round');
      await planned.press();
    });
    expect(planned.onWall).toBe('reads');
  },
);

test('slides that were passed over lead back to the round that followed them', async () => {
  const plan = planOf([pause('a'), round('b', 'live-reads'), question('c')]);
  const planned = await PlannedClass.open(plan);
  for (const index of [1, 0]) await planned.settle(startRow(planned.classroom, plan.items[index]));
  expect(planned.button.label).toBe('Back to the round');
});

test('the bar quotes no question, and the class’s page counts all that was left out', async () => {
  const planned = await PlannedClass.open(planOf([question('a'), question('b'), lesson('c'), pause('d')]));
  const { classroom } = planned;
  await planned.press();
  const { container } = render(PlanBar, { classroom });
  screen.getByText('Now: Your question · Next: Your question');
  expect(container.innerHTML).not.toContain('Question b');
  for (const id of ['b', 'c']) await planned.settle(classroom.cues.planRow('leave-out', id));
  render(NextMeeting, { code: classroom.code, progress: await planned.progress() });
  screen.getByText('2 earlier parts were not taught in this class');
});

test('an ending without a result gives its room to a missed practice case, line by line', async () => {
  const planned = await PlannedClass.open(
    planOf([{ id: 'a', kind: 'case', skill: 'who-can-write', level: 1 }]),
  );
  await planned.press();
  for (const [index, { latest, request }] of planned.room.tab.phones.entries())
    request('answer-case', { question: latest.case.case.number, answer: [`n${index + 1}`] });
  await planned.playToEnd();
  await planned.settle(planned.classroom.finishForToday());
  const ending = planned.taught.wall.meetingEnding;
  const { container } = render(MeetingEnding, { ending, title: 'My lecture', code: 'K7M-2QD' });
  expect(container.querySelector('[data-fitted] .typed-lines').textContent.trim()).toContain('\n');
});

test('Sign out calls a class by its current name, not by the plan that it was opened with', async () => {
  const planned = await PlannedClass.open(planOf([pause('a')]));
  const { code, secret } = planned.room.tab.keys;
  new InstructorKey(code).store(secret);
  saveRecentClassroom({ code, title: 'My lecture', students: 0 });
  render(ForgetDialog, { purpose: 'signOut', codes: [code], onclose: () => undefined });
  await planned.pass();
  expect(screen.getByRole('dialog').querySelector('bdi').textContent).toMatch(/^Class /);
});

test('slides whose PDF no console has are done once the large button leads on', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 5), slides('b', 6, 9), question('q')]));
  for (const _ of ['a', 'b', 'q']) await planned.press();
  expect(statesOf(planned)).toEqual(['done', 'done', 'running']);
});

test('slides stand between rounds, which keep their groups, and the comparison survives leaving out round 3', async () => {
  const live = (step: string) => round(step, 'live-class', [step]);
  const planned = await PlannedClass.open(
    planOf([
      live('quorum-loss'),
      pause('a'),
      live('split-brain'),
      live('merge'),
      question('b'),
      live('compare'),
    ]),
  );
  const { classroom, taught } = planned;
  const where = () => whereaboutsOf(taught.wall.classroom, taught.wall.live).where[0];
  await planned.settle(classroom.cues.groups(3));
  for (const _ of ['the slides', 'round 2']) {
    await planned.playToEnd();
    await planned.press();
  }
  expect([where(), taught.clusterConsole.groups.length]).toEqual(['Round 2 of 3', 3]);
  await planned.settle(classroom.cues.planRow('leave-out', 'merge'));
  expect(where()).toBe('Round 2 of 2');
  for (const label of ['Next: your question', 'Next: The comparison']) {
    await planned.playToEnd();
    expect(planned.button.label).toBe(label);
    await planned.press();
  }
  expect(planned.onWall).toBe('compare');
});

test('an early comparison leaves out the remaining rounds', async () => {
  const planned = await PlannedClass.open(builtInPlan('lecture'));
  await planned.playToEnd();
  const compare = planned.taught.activity.buttons.moves.find(({ label }) => label.startsWith('Compare'));
  await planned.settle(compare.press());
  await planned.playToEnd();
  expect(statesOf(planned).slice(0, 4)).toEqual(['done', 'left-out', 'left-out', 'done']);
  expect(planned.button.label).toBe('Next: a practice case');
});

test('a stored goal says what it needs, and the large button leaves it out', async () => {
  const goal = {
    id: 'a',
    kind: 'question',
    question: { text: 'Question a', goal: GOALS[Object.keys(GOALS)[0]] },
  };
  const planned = await PlannedClass.open(planOf([goal, pause('b')]));
  await new OverviewPage(planned).press(/^Your question/);
  screen.getByText(/needs a running cluster/);
  expect([planned.button.label, screen.queryByRole('button', { name: 'Ask' })]).toEqual([
    'Leave out: Your question',
    null,
  ]);
  await planned.press();
  expect(statesOf(planned)).toEqual(['left-out', 'to-come']);
});

test('the clock starts with the first part, counts each row’s own time, and shows what leaving one out gains', async () => {
  const planned = await PlannedClass.open(planOf([pause('a'), pause('b'), pause('c'), question('d')]));
  const { classroom } = planned;
  const clock = () =>
    screen
      .getByRole('region', { name: 'The plan and its clock' })
      .querySelector('p')
      .textContent.replace(/\s+/g, ' ')
      .trim();
  render(PlanBar, { classroom });
  await planned.restart(60 * 60_000);
  expect(clock()).toBe('My lecture · 38 minutes, including time to join');
  await planned.press();
  expect(clock()).toMatch(/^Minute 5 of 38 · on time · will end at about /);
  await planned.restart(22 * 60_000);
  expect(clock()).toMatch(/^Minute 27 of 38 · 12 min behind/);

  await new OverviewPage(planned).press(/^Your slides: Slides b/, 'Leave out');
  expect(clock()).toMatch(/^Minute 27 of 38 · 2 min behind/);
  await planned.settle(startRow(classroom, classroom.plan.standing.rows[3].item));
  await planned.restart(4 * 60_000);
  await planned.playToEnd(/^Back to /);
  await planned.press();
  await planned.settle(classroom.finishForToday());
  expect((await planned.progress()).rows.map(realMinutesOf)).toEqual([22, null, null, 4]);

  await planned.restart(7 * 24 * 60 * 60_000);
  await planned.continue();
  await planned.press();
  expect(clock()).toMatch(/^Minute 5 of 15 · on time/);
});

test('a lesson that has overrun still counts the slides that it has not reached', async () => {
  const planned = await PlannedClass.open(planOf([lesson('a')]));
  const { plan } = planned.classroom;
  await planned.press();
  await planned.restart(30 * 60_000);
  expect(plan.reading.behind).toBeGreaterThan(30 - plan.standing.rows[0].minutes / 2);
});

test('Skip to here leaves out the earlier rows although the console has not yet heard of the new act', async () => {
  const planned = await PlannedClass.open(planOf([round('a', 'live-reads'), pause('b'), lesson('c')]));
  const { classroom, room } = planned;
  for (const line of room.network.lines) line.delayMs = () => 1500;
  expect(await planned.settle(skipTo(classroom, classroom.plan.standing.rows[2].item))).toBe(true);
  expect((await planned.progress()).rows.map(({ state }) => state)).toEqual([
    'left-out',
    'left-out',
    'running',
  ]);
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
  expect([planned.onWall, wall.pollWithPicture]).toEqual(['Question c', null]);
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
    await planned.settle(startRow(planned.classroom, stored.items[1]));
    const { following } = await teach(planned, [lesson('a'), { ...question('c'), id: 'moved' }]);
    expect(planned.classroom.plan.replacing).toBeNull();
    await planned.settle(following);
    const { items } = (await planned.progress()).teachingPlan;
    expect(items.map((item) => item.id)).toEqual(kind === 'plan' ? ['a', 'moved'] : ['a', 'b', 'moved']);
  });
});

const ENDS = { demo: /^Finish/, lecture: /^Finish/, 'class-3': /^End class/, 'week-10': /^Finish/ };

test.each(BUILT_IN_PLAN_IDS)(
  'the built-in plan %s is played to its end',
  { timeout: 240_000 },
  async (id) => {
    const plan = builtInPlan(id);
    const planned = await PlannedClass.open(plan);
    for (const [index, row] of rowsOf(plan).entries()) {
      if (index > 0) await planned.press();
      expect(planned.onWall).toBe(wallTextOf(row));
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
    await planned.settle(startRow(planned.classroom, item));
    const { title, steps } = planned.taught.activity;
    expect([title, steps]).toEqual([item.title ?? 'Your question', null]);
    await planned.playToEnd();
    expect(planned.button.label).toMatch(buttonFor(plan.items[plan.items.indexOf(item) + 1]));
    const back = planned.taught.activity.buttons.moves.find(({ label }) => label === 'Back to the lesson');
    await planned.settle(back.press());
    expect([planned.onWall, planned.classroom.slide.index]).toEqual([SHORT_LESSONS[0], index]);
  }
  await planned.playToEnd();
  expect(planned.button.label, 'slides that were left at once are still to come').toBe('Next: your slides');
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
  for (let waited = 0; planned.onWall !== 'mine' && waited < 500; waited++) await planned.pass();
  expect(planned.classroom.plan.standing.started).toEqual(['a']);
  await planned.playToEnd();
  expect([planned.button.label, planned.classroom.plan.missingLesson]).toEqual(['Next: your slides', null]);
});

test('Finish for today shows this meeting’s comparison and most missed question, and nothing of last week', async () => {
  const missed = (id: string) => ({ ...question(id), key: 1 });
  const live = round('live', 'live-class', ['split-brain', 'compare']);
  const planned = await PlannedClass.open(planOf([live, pause('a'), question('b'), missed('c')]));
  const { classroom, taught } = planned;
  async function finishAfter(rows: number) {
    for (let row = 0; row < rows; row++) {
      await planned.playToEnd();
      await planned.press();
    }
    await planned.playToEnd();
    await planned.settle(classroom.finishForToday());
    return taught.wall.meetingEnding;
  }
  const first = await finishAfter(3);
  expect(first.result.kind).toBe('comparison');
  expect(first.missed?.question.text, 'everybody had it right').not.toBe('Question b <b>?');

  await planned.restart(7 * 24 * 3600_000);
  await planned.continue();
  const ending = await finishAfter(1);
  expect(ending).toMatchObject({ result: null, missed: { answered: 1, right: 0 } });
  render(MeetingEnding, { ending, title: 'My lecture', code: 'K7M-2QD' });
  expect(document.body.textContent.replace(/\s+/g, ' ')).toMatch(
    /1 of 1 got this wrong Question c <b>\? Decoy.*K7M-2QD/,
  );
  const { meetings } = await planned.room.settle(classroom.fetchOverview());
  const slidesEntry = planned.classroom.sequence.entries.find(({ kind }) => kind === 'slides');
  expect(meetings.map(({ entries }) => entries.some(({ id }) => id === slidesEntry.id))).toEqual([
    true,
    false,
  ]);
});
