import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import PlanBar from '#client/src/pages/console/panels/plan/PlanBar.svelte';
import { startPlan } from '#client/src/pages/console/state/plan/start-row.ts';
import { english } from '#shared/lessons/english/index.ts';
import { parsePlan } from '#shared/plans/parse-plan.ts';
import { slides } from '../slides/slide-requests.ts';
import { OverviewPage } from './overview-page.ts';
import { lesson, pause, planOf, question, round, SHORT_LESSONS } from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';

const WEEK_MS = 7 * 24 * 3600_000;
const LESSON = `Lesson: ${english[SHORT_LESSONS[0]].title}`;

const statesOf = ({ classroom }: PlannedClass) => classroom.plan.standing.rows.map(({ state }) => state);
const pageOnWall = ({ taught }: PlannedClass) => taught.wall.classroom.summary.shownPage?.number;
const shownRuns = ({ classroom }: PlannedClass) =>
  classroom.sequence.entries.flatMap((entry) =>
    entry.kind === 'pages' ? `${entry.pdf.first}-${entry.pdf.last}` : [],
  );

async function turn(planned: PlannedClass, pages: number): Promise<void> {
  for (let count = 0; count < pages; count++)
    await planned.settle(Promise.resolve(planned.classroom.slides.turnForward()));
}

test('it lists the plan without answers, hides an unasked question from the class, and asks it', async () => {
  const planned = await PlannedClass.open(planOf([lesson('a'), pause('b'), question('c')]));
  const overview = new OverviewPage(planned);
  await overview.press(/^Your slides/);
  expect(overview.tiles()).toEqual([
    `${LESSON} · On the wall`,
    'Your slides: Slides b · To come',
    'Your question: Question c <b>? · To come',
  ]);
  expect(overview.moves).toEqual(['Start', 'Leave out']);
  await overview.press(/^Your question/);
  expect(overview.moves).toEqual(['Ask', 'Skip to here', 'Leave out']);
  expect(document.body.innerHTML).not.toContain('Decoy');

  planned.classroom.view = 'mirror';
  await planned.pass();
  expect(document.body.innerHTML, 'the class sees this screen').not.toContain('Question c');
  await overview.press('Ask');
  expect([planned.onWall, overview.isOpen]).toEqual(['Question c <b>?', false]);
  await overview.open();
  expect(overview.tiles()).toContain('Your question: Question c <b>? · On the wall');
});

test('a slide that was shown goes on the wall again, and the present one leads back', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 4), question('q')]));
  const overview = new OverviewPage(planned);
  render(PlanBar, { classroom: planned.classroom });
  await planned.press();
  await turn(planned, 2);
  await overview.press(/^Slide 1/);
  expect([pageOnWall(planned), overview.isOpen]).toEqual([1, false]);
  screen.getByText('Now: Slide 3 · Next: Your question, after slide 4');
  await overview.open();
  expect(overview.tiles().slice(0, 4)).toEqual([
    'Slide 1 · On the wall',
    'Slide 2 · Shown',
    'Slide 3 · The class is here',
    'Slide 4 · To come',
  ]);
  await overview.press(/^Slide 3/);
  expect([pageOnWall(planned), planned.classroom.sequence.lookingAt, shownRuns(planned)]).toEqual([
    3,
    null,
    ['1-3'],
  ]);
});

test('Skip to here passes pages without showing them, also from a look back or from beneath a question', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 6), question('q')]));
  const overview = new OverviewPage(planned);
  await planned.press();
  await turn(planned, 1);
  await planned.back();
  await overview.press(/^Slide 4/, 'Skip to here');
  expect([pageOnWall(planned), planned.classroom.sequence.lookingAt, overview.isOpen]).toEqual([
    4,
    null,
    false,
  ]);
  await overview.press(/^Your question/, 'Ask');
  await overview.press(/^Slide 6/, 'Skip to here');
  expect([planned.onWall, pageOnWall(planned), planned.classroom.poll]).toEqual(['Slides a', 6, null]);
  expect(shownRuns(planned)).toEqual(['1-2', '4-4', '6-6']);
  await overview.open();
  expect(overview.tiles()).toEqual([
    'Slide 1 · Shown',
    'Slide 2 · Shown',
    'Slide 3 · Skipped',
    'Slide 4 · Shown',
    'Slide 5 · Skipped',
    'Your question: Question q <b>? · Shown',
    'Slide 6 · On the wall',
  ]);
  await overview.press(/^Slide 3/, 'Go on from this slide');
  await turn(planned, 2);
  expect([pageOnWall(planned), shownRuns(planned)]).toEqual([5, ['1-2', '4-4', '6-6', '3-3', '5-5']]);
});

test('slides that were skipped no longer count towards the end of the meeting', async () => {
  const planned = await PlannedClass.open(planOf([{ ...slides('a', 1, 9), minutes: 45 }]));
  await planned.press();
  await new OverviewPage(planned).press(/^Slide 7/, 'Skip to here');
  const { reading, time } = planned.classroom.plan;
  expect(Math.round((reading.endsAt - time.now) / 60_000), 'three slides of nine').toBe(15);
});

test('Skip to here opens later slides in their middle, and leaves out what was to come before them', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 3), question('q'), slides('b', 4, 7)]));
  const overview = new OverviewPage(planned);
  await planned.press();
  await overview.press(/^Slide 6/);
  expect(overview.moves).toEqual(['Skip to here', 'Start at slide 4', 'Leave out: Slides 4 to 7']);
  await overview.press('Skip to here');
  expect([pageOnWall(planned), shownRuns(planned)]).toEqual([6, ['1-1', '6-6']]);
  expect(statesOf(planned)).toEqual(['left-out', 'left-out', 'running']);
  await planned.restart();
  await overview.open();
  expect(overview.tiles()).toEqual([
    'Slide 1 · Shown',
    'Slide 2 · Left out',
    'Slide 3 · Left out',
    'Your question: Question q <b>? · Left out',
    'Slide 4 · Skipped',
    'Slide 5 · Skipped',
    'Slide 6 · On the wall',
    'Slide 7 · To come',
  ]);
  await overview.press(/^Slide 2/, 'Bring back');
  expect(overview.tiles().slice(-3), 'the running slides are finished first').toEqual([
    'Slide 7 · To come',
    'Slide 2 · To come',
    'Slide 3 · To come',
  ]);
});

test('a slide with steps has one tile, which shows its last step that the class has seen', async () => {
  const row = slides('a', 1, 9);
  const items = [{ ...row, pdf: { ...row.pdf, steps: [3, 4, 2] } }, question('q')];
  const planned = await PlannedClass.open(parsePlan({ version: 3, id: 'mine', title: '', items }));
  const overview = new OverviewPage(planned);
  await planned.press();
  await turn(planned, 1);
  await overview.press(/^Your question/, 'Ask');
  await planned.playToEnd(/^Back to your slides/);
  await planned.press();
  await turn(planned, 3);
  await overview.open();
  expect(overview.tiles().filter((name) => name.startsWith('Slide'))).toEqual([
    'Slide 1 · Shown',
    'Slide 2 · On the wall',
    'Slide 3 · To come',
  ]);
  await overview.press(/^Slide 1/);
  expect(pageOnWall(planned)).toBe(3);
  await overview.press(/^Slide 3/, 'Skip to here');
  expect(pageOnWall(planned), 'a slide begins at its first step').toBe(8);
  await overview.press(/^Slide 2/);
  expect(pageOnWall(planned), 'its later steps were never shown').toBe(5);
});

test('last week’s round is a recap in three presses, and starting a part ends the look back', async () => {
  const planned = await PlannedClass.open(
    planOf([round('a', 'live-class', ['split-brain']), pause('b'), lesson('c')]),
  );
  const { classroom, taught } = planned;
  const overview = new OverviewPage(planned);
  await planned.playToEnd();
  await planned.settle(classroom.finishForToday());
  await planned.restart(WEEK_MS);
  await planned.continue();
  await planned.press();
  await overview.open();
  expect(screen.queryByRole('button', { name: /^Live round/ }), 'earlier meetings are folded').toBeNull();
  await overview.press(/^Meeting 1/, /^Live round: Split brain/);
  const { entry, step, content } = taught.wall.earlier;
  expect([entry.steps[step], content.kind, overview.isOpen]).toEqual(['result', 'result', false]);

  await overview.open();
  expect(overview.tiles(/^Meeting 1/)).toEqual(['Live round: Split brain · On the wall']);
  await overview.press(/^Lesson/, 'Start');
  expect([taught.wall.earlier, planned.onWall]).toEqual([null, SHORT_LESSONS[0]]);
  await overview.press(/^Meeting 1/, 'More: Live round: Split brain');
  expect(overview.moves).toEqual(['Again']);
});

test('a part from outside the plan has its tile, and the overview leads to the catalogue', async () => {
  const planned = await PlannedClass.open(planOf([lesson('a', SHORT_LESSONS[1])]));
  const { classroom } = planned;
  const overview = new OverviewPage(planned);
  await planned.settle(classroom.plan.give(SHORT_LESSONS[0]));
  await planned.press();
  await overview.open();
  expect(overview.tiles()).toEqual([`${LESSON} · On the wall`, expect.stringMatching(/To come$/)]);
  await overview.press('Another round or lesson…');
  expect([classroom.overlay, overview.isOpen]).toEqual(['lessons', false]);
});

test('what was shown for an earlier plan does not take the moves of a row with the same ID', async () => {
  const planned = await PlannedClass.open(planOf([question('a')]));
  const overview = new OverviewPage(planned);
  await planned.press();
  await planned.playToEnd();
  await planned.settle(
    startPlan(planned.classroom, { ...planOf([{ ...question('x'), id: 'a' }]), id: 'next' }),
  );
  await overview.open();
  expect(overview.tiles()).toEqual([
    'Your question: Question a <b>? · Shown',
    'Your question: Question x <b>? · To come',
  ]);
  expect(screen.queryByRole('button', { name: /^More/ })).toBeNull();
});
