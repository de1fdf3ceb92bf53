import { readFileSync } from 'node:fs';
import { fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { fetchRecordedLesson, fetchRecordingText } from '#client/src/net/recordings.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { takeConsoleRequest } from '#client/src/features/own-classes/go-to-console.ts';
// The page loads this part on demand, and compiling it would take longer than a test waits.
import '#client/src/pages/class/marks/Marks.svelte';
import Recordings from '#client/src/pages/class/Recordings.svelte';
import { router } from '#client/src/ui/router.svelte.ts';
import { classPath, type ClassTab } from '#client/src/ui/router.ts';
import { builtInPlan, MEETING_PLAN_IDS } from '#shared/plans/built-in-plans.ts';
import type { ClassOverview } from '#shared/wire/class-overview.ts';
import { rowOf, tableOf } from '../support/marks-table.ts';
import { progressWith } from './progress-fixture.ts';
import { CLASS_ID, freePlay, storyOf } from './story-fixture.ts';

const ROOM = { code: 'K7M2QX', secret: 's'.repeat(43) };
const CLASS = `/api/classes/${CLASS_ID}`;
const MARKS = `GET /api/classrooms/${ROOM.code}/marks`;
const PROGRESS = `GET /api/classrooms/${ROOM.code}/progress`;
const OVERVIEW = `GET /api/classrooms/${ROOM.code}/overview`;

const shipped = (path: string) => readFileSync(`client/public${path}`, 'utf8');
const SUMMARY = {
  ...JSON.parse(shipped('/sample/class.json')),
  id: CLASS_ID,
  name: 'Section 2',
  recordings: 2,
};
const [LISTED] = JSON.parse(shipped('/sample/recordings.json')).recordings;
const RECORDINGS = [
  { ...LISTED, id: CLASS_ID },
  { ...LISTED, id: `${CLASS_ID}-2-1`, act: 2 },
];

const TABLE = tableOf([rowOf('Ada', '+-')]);

const SAMPLE_STORY = { ...JSON.parse(shipped('/sample/story.json')), id: CLASS_ID };
const SPLIT_BRAIN = SAMPLE_STORY.chapters.find(({ setup }) => setup === 'split-brain');
const [PREDICTION] = SPLIT_BRAIN.questions;
const AFTER_MEETING: Omit<ClassOverview, 'isReplayPublic'> = {
  missed: [
    {
      question: PREDICTION,
      answered: 13,
      right: 1,
      commonestWrong: { answer: 0, count: 7, hasRightChoice: false },
    },
  ],
  scores: [{ number: PREDICTION.number, isGoal: false, answered: 13, right: 1 }],
  meetings: [
    {
      at: Date.UTC(2027, 0, 5, 12),
      plan: { id: 'class-1', title: '' },
      acts: SAMPLE_STORY.chapters.map(({ act }) => act),
      entries: SAMPLE_STORY.chapters.flatMap(({ entries = [] }) => entries.map((id) => ({ id }))),
      students: 14,
    },
    {
      at: Date.UTC(2027, 0, 5, 13),
      plan: { id: 'class-2', title: '' },
      acts: [99],
      entries: [],
      students: 0,
    },
  ],
};

/** The sample's story, as that of a class whose teacher this browser is. */
function serveTaught(progress = {}, { isReplayPublic = true, ...results } = {}): string[] {
  return serve({
    [`GET ${CLASS}/story`]: () => Response.json(SAMPLE_STORY),
    [PROGRESS]: () => Response.json(progressWith(progress)),
    [OVERVIEW]: () => Response.json({ ...AFTER_MEETING, ...results, isReplayPublic }),
  });
}

/** Answers for the sample's files and one stored class. `changes` replace answers. Returns the requests so far. */
function serve(changes: Record<string, () => Response> = {}): string[] {
  const routes = {
    'GET /api/sign-in': () => Response.json({ required: false }),
    'GET /api/classes': () => Response.json({ classes: [], next: null }),
    [`GET ${CLASS}`]: () => Response.json(SUMMARY),
    [`GET ${CLASS}/story`]: () => Response.json(storyOf([freePlay(1)])),
    [`GET ${CLASS}/recordings`]: () => Response.json({ recordings: RECORDINGS, next: null }),
    [`POST ${CLASS}/membership`]: () =>
      Response.json({ membership: { role: 'instructor', code: ROOM.code, proof: ROOM.secret } }),
    [MARKS]: () => Response.json(TABLE),
    ...changes,
  };
  const requests: string[] = [];
  vi.stubGlobal('fetch', async (path: string, { method = 'GET' }: RequestInit = {}) => {
    requests.push(`${method} ${path}`);
    if (path.startsWith('/sample/')) return new Response(shipped(path));
    return routes[`${method} ${path}`]?.() ?? new Response(null, { status: 204 });
  });
  return requests;
}

function open(address: string): void {
  router.go(address);
  render(Recordings);
}

function openWithKey(tab: ClassTab): void {
  new InstructorKey(ROOM.code).store(ROOM.secret);
  open(classPath(CLASS_ID, tab));
}

const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
const textsOf = (elements: Element[]) =>
  elements.map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());

async function tabs(): Promise<string[]> {
  const navigation = await screen.findByRole('navigation', { name: 'About this class' });
  return textsOf(within(navigation).getAllByRole('link'));
}

afterEach(() => {
  localStorage.clear();
  vi.unstubAllGlobals();
});

test('a new server lists the sample class alone', async () => {
  serve();
  open('/recordings');
  const watch = await screen.findByRole('link', { name: 'Watch: Sample class' });
  expect(watch.getAttribute('href')).toBe('/replay/sample');
  expect(watch.closest('ul').children).toHaveLength(1);
  screen.getByText('Classes that you teach on this server will appear here.');
});

test('a search finds classes by name or lesson, also on pages that were not shown yet', async () => {
  const classOf = (name: string, lessons: string[] = []) => ({ ...SUMMARY, id: `id-${name}`, name, lessons });
  const recent = ['A', 'B', 'C', 'D', 'E', 'F'].map((letter) => classOf(`Section ${letter}`));
  const pages = {
    'GET /api/classes': { classes: recent, next: '1' },
    'GET /api/classes?after=1': { classes: [classOf('Networks', ['Box office'])], next: '2' },
    'GET /api/classes?after=2': { classes: [classOf('Bases de données')], next: null },
  };
  serve(Object.fromEntries(Object.entries(pages).map(([route, page]) => [route, () => Response.json(page)])));
  open('/recordings');
  const field = await screen.findByRole('searchbox');
  for (const [value, name] of [
    ['donnees', 'Bases de données'],
    ['box', 'Networks'],
  ]) {
    await fireEvent.input(field, { target: { value } });
    await screen.findByText('1 of 8 classes');
    expect(textsOf(screen.getAllByRole('heading', { level: 2 }))).toEqual([name]);
  }
});

test('the sample has a card and a file for each round, and asks the server nothing', async () => {
  const requests = serve();
  new InstructorKey(ROOM.code).store(ROOM.secret);
  open(classPath('sample', 'settings'));
  expect(await tabs()).toEqual(['Overview', 'Downloads']);
  const round = await screen.findByRole('link', { name: 'Round 2: Split brain' });
  expect(round.getAttribute('href')).toMatch(/^\/replay\/sample\?step=2-1-\d+$/);
  expect(round.closest('li').textContent).toMatch(/confirmed, then lost.*\d+ of 24 predicted it/s);

  const { chapters } = JSON.parse(shipped('/sample/story.json'));
  expect(round.closest('ol').children).toHaveLength(chapters.length);
  router.go(classPath('sample', 'downloads'));
  for (const { recording } of chapters) {
    await screen.findByText(recording);
    expect(shipped(`/sample/${recording}.jsonl`)).toContain(`"id":"${recording}"`);
  }
  expect(requests.filter((request) => request.includes('/api/'))).toEqual([]);
});

test('each of the sample’s recordings has its text and its lesson, or none, among the files', async () => {
  const requests = serve();
  const { recordings } = JSON.parse(shipped('/sample/recordings.json'));
  for (const { id, lesson } of recordings) {
    expect(await fetchRecordingText(id, { isWhole: true })).toEqual({ text: shipped(`/sample/${id}.jsonl`) });
    expect(shipped(`/sample/${id}.lesson.json`)).toContain('"lesson":');
    expect((await fetchRecordedLesson(id)) === null, id).toBe(lesson === null);
  }
  expect(requests.filter((request) => request.includes('/api/'))).toEqual([]);
});

test('anybody but the teacher gets no marks, questions, export or deletion', async () => {
  const membership = { role: 'student', code: ROOM.code, proof: ROOM.secret };
  const requests = serve({ [`POST ${CLASS}/membership`]: () => Response.json({ membership }) });
  openWithKey('marks');
  await screen.findByText(/^Is this your class\?/);
  router.go(classPath(CLASS_ID, 'downloads'));
  await screen.findAllByRole('button', { name: 'Download' });
  const buttons = within(screen.getByRole('main')).getAllByRole('button');
  expect(textsOf(buttons)).toEqual(['Story (HTML)', 'Report (HTML)', 'Download', 'Download']);
  expect(requests).not.toContain(MARKS);
});

test('the marks can be loaded again after a failure', async () => {
  const answers = [new Response('', { status: 500 }), Response.json(TABLE)];
  serve({ [MARKS]: () => answers.shift() });
  openWithKey('marks');
  expect(await tabs()).toEqual(['Overview', 'Marks', 'Downloads', 'Settings']);
  await press('Try again');
  await screen.findByRole('rowheader', { name: 'Ada' });
});

test('a recording is deleted only once confirmed, and the last one takes the class with it', async () => {
  let summary = SUMMARY;
  const requests = serve({ [`GET ${CLASS}`]: () => Response.json(summary) });
  const deletions = () => requests.filter((request) => request.startsWith('DELETE'));
  openWithKey('downloads');
  const askAboutLast = async () =>
    fireEvent.click(
      (await screen.findAllByRole('button', { name: 'Delete Round 1: Losing the quorum' })).at(-1),
    );
  await screen.findByText(`${CLASS_ID}-2-1`);
  await askAboutLast();
  await press('Cancel');
  expect(screen.queryByRole('dialog')).toBeNull();
  await askAboutLast();
  screen.getByText(/^The recording of “Round 1: Losing the quorum” will be deleted/);
  expect(deletions()).toEqual([]);
  summary = { ...SUMMARY, name: 'Shorter', recordings: 1 };
  await press('Delete');
  await screen.findByRole('heading', { name: 'Shorter' });
  expect(screen.queryByText(`${CLASS_ID}-2-1`)).toBeNull();

  await askAboutLast();
  await screen.findByText(/all students’ names and votes will be deleted/);
  await press('Delete');
  await screen.findByRole('heading', { name: 'Classes' });
  expect(deletions()).toEqual([`DELETE /api/recordings/${CLASS_ID}-2-1`, `DELETE ${CLASS}`]);
});

const hrefOf = (name: string | RegExp) => screen.getByRole('link', { name }).getAttribute('href');

test('its teacher sees what was missed, what is next and what the meeting held, and continues with one press', async () => {
  serveTaught({ given: ['live-class', '37-nobody-has-both'] });
  openWithKey('overview');
  const held = await screen.findByRole('region', { name: 'Meeting 1: The CAP theorem' });
  expect(held.textContent).toContain('January 5, 2027 · 14 students took part · skipped: Three regions');
  const round = within(held).getByRole('link', { name: 'Round 2: Split brain' });
  expect(round.closest('li').textContent).toContain('1 of 13 right at first');
  expect(screen.queryByRole('region', { name: /^Meeting 2/ })).toBeNull();
  expect(hrefOf('Set as homework')).toBe('/lessons?homework=class-1');

  const [missed] = textsOf([screen.getByRole('region', { name: 'Worth another look' })]);
  expect(missed).toMatch(
    /Split brain · 12 of 13 got it wrong.*wrong answer: .*taken.* 7 of 13.*Right answer: .*loses.* 1 of 13/,
  );
  expect(hrefOf(/Watch the answer$/)).toBe(`/replay/${CLASS_ID}?step=${SPLIT_BRAIN.id}%2Fanswer`);

  expect(hrefOf('Make an exam')).toBe('/exam?skills=cap-run');
  screen.getByRole('region', { name: 'Consistency and its cost' });
  expect([hrefOf('Read the plan'), hrefOf('Rehearse')]).toEqual([
    '/plan/class-2',
    expect.stringMatching(/class-2$/),
  ]);
  await press('Continue with meeting 2');
  expect(location.pathname).toBe(`/console/${ROOM.code}`);
  expect(takeConsoleRequest(ROOM.code)).toMatchObject({ kind: 'plan', plan: { id: 'class-2' } });
  expect(takeConsoleRequest(ROOM.code)).toBeNull();
});

test('a question that was asked again says how the class did then', async () => {
  serveTaught({}, { missed: [{ ...AFTER_MEETING.missed[0], again: { answered: 10, right: 7 } }] });
  openWithKey('overview');
  await screen.findByText(/12 of 13 got it wrong at first, and 7 of 10 got it right when it was asked again/);
});

test.each([
  [null, true, /only on this computer/],
  ['https://cap.example.edu', false, /has a password/],
  ['https://cap.example.edu', true, null],
])(
  'the link for absent students says whom it cannot reach: %s, public: %s',
  async (origin, isReplayPublic, limit) => {
    document.head.innerHTML = origin === null ? '' : `<meta name="public-origin" content="${origin}">`;
    serveTaught({}, { isReplayPublic });
    openWithKey('overview');
    await press('Send to absent students');
    const { value } = screen.getByRole<HTMLInputElement>('textbox', { name: 'Link to the replay' });
    expect(value).toBe(`${origin ?? location.origin}/replay/${CLASS_ID}?step=${SAMPLE_STORY.chapters[0].id}`);
    expect(screen.queryByText(/[Ss]end the file/)?.textContent).toEqual(
      limit ? expect.stringMatching(limit) : undefined,
    );
    screen.getByRole('button', { name: 'Save the file' });
  },
);

test('skipped parts are offered apart from Continue, and keep the course from being called complete', async () => {
  const current = { part: '23-one-shop-two-stores', isFinished: true };
  const given = MEETING_PLAN_IDS.flatMap((id) => builtInPlan(id).items.map(({ part }) => part)).filter(
    (part) => part !== 'live-regions',
  );
  serveTaught({ given, current });
  openWithKey('overview');
  const next = await screen.findByRole('region', {
    name: 'The class has reached the end of the core course',
  });
  within(next).getByText('1 earlier part was not taught in this class');
  expect(hrefOf('Make an exam')).toBe(
    '/exam?skills=cap-run,history,quorum-size,quorum-read,last-write,siblings,cart',
  );
  await press('Three regions: Teach now');
  expect(takeConsoleRequest(ROOM.code)).toEqual({ kind: 'setup', setup: 'regions' });
});

test('an ended class keeps its results, and cannot be continued', async () => {
  serveTaught({ isOver: true });
  openWithKey('overview');
  await screen.findByRole('button', { name: 'Send to absent students' });
  screen.getByText(/· ended$/);
  expect(screen.queryByRole('button', { name: /Continue|meeting/ })).toBeNull();
  expect(screen.queryByRole('link', { name: 'Rehearse' })).toBeNull();
});

test('a class that has had only other lessons is offered the core course, but Continue does not start it', async () => {
  const current = { part: '31-box-office', isFinished: true };
  serveTaught({ given: [current.part], current }, { missed: [], scores: [] });
  openWithKey('overview');
  await screen.findByText(/^Once your class has answered/);
  await press('Continue');
  expect(takeConsoleRequest(ROOM.code)).toEqual({ kind: 'resume' });
});

test('without the private link, the overview has only the story’s cards', async () => {
  const requests = serve({
    [`GET ${CLASS}/story`]: () => Response.json(SAMPLE_STORY),
    [`POST ${CLASS}/membership`]: () => Response.json({ membership: null }),
  });
  open(classPath(CLASS_ID));
  await screen.findByRole('link', { name: 'Round 2: Split brain' });
  expect(screen.getByRole('main').textContent).not.toMatch(/another look|took part|Continue|Rename|K7M/);
  expect(requests.filter((request) => request.includes('/classrooms/'))).toEqual([]);
});

test('a class that this server does not have says so, and offers a new one', async () => {
  const error = { code: 'not-found', message: 'no such class' };
  serve({ [`GET ${CLASS}`]: () => Response.json({ error }, { status: 404 }) });
  openWithKey('overview');
  expect((await screen.findByRole('alert')).textContent).toMatch(/expired.*another server/);
  expect(hrefOf('Start a new class')).toBe('/#teach');
});

test('a recording of Three regions is listed under its own name', async () => {
  const recordings = [RECORDINGS[0], { ...RECORDINGS[1], setup: 'regions' }];
  serve({
    [`GET ${CLASS}/story`]: () => Response.json(storyOf([])),
    [`GET ${CLASS}/recordings`]: () => Response.json({ recordings, next: null }),
  });
  open(classPath(CLASS_ID, 'downloads'));
  await screen.findByRole('group', { name: 'Three regions' });
  expect(screen.getAllByRole('group', { name: 'Round 1: Losing the quorum' })).toHaveLength(1);
});

/** The cards of a meeting with these chapters, as its teacher sees them. */
async function cardsOf(chapters, scores = AFTER_MEETING.scores): Promise<HTMLElement[]> {
  serve({
    [`GET ${CLASS}/story`]: () => Response.json({ ...SAMPLE_STORY, chapters }),
    [PROGRESS]: () => Response.json(progressWith({})),
    [OVERVIEW]: () => Response.json({ ...AFTER_MEETING, scores, isReplayPublic: true }),
  });
  openWithKey('overview');
  const held = await screen.findByRole('region', { name: 'Meeting 1: The CAP theorem' });
  return within(held)
    .getAllByRole('heading', { level: 3 })
    .map((heading) => heading.closest('li'));
}

test('a teacher’s own question has a card of its own, and does not count for the round that it interrupted', async () => {
  const own = { ...PREDICTION, number: 99, text: 'What does the P stand for?', prediction: undefined };
  const scores = [...AFTER_MEETING.scores, { number: 99, isGoal: false, answered: 8, right: 4 }];
  const [round, question] = await cardsOf([{ ...SPLIT_BRAIN, questions: [PREDICTION, own] }], scores);
  expect(round.textContent).toContain('1 of 13 right at first');
  expect(question.textContent).toContain('4 of 8 right at first');
  expect(hrefOf(own.text)).toBe(`/replay/${CLASS_ID}?step=${SPLIT_BRAIN.id}%2Fquestions`);
});

test('a round that was played several times has a title for each try, also if it was started afresh', async () => {
  const shop = SAMPLE_STORY.chapters.find(({ setup }) => setup === 'shop');
  const again = (chapter, changes) => ({ ...chapter, id: `${chapter.id}-again`, questions: [], ...changes });
  const second = again(SPLIT_BRAIN, { attempt: 2 });
  const cards = await cardsOf([
    SPLIT_BRAIN,
    second,
    again(second, { attempt: 1, act: 1 }),
    shop,
    again(shop, {}),
  ]);
  const titles = textsOf(cards.map((card) => within(card).getByRole('link')));
  const tries = ['', ' (try 2)', ' (try 3)'].map((suffix) => `Round 2: Split brain${suffix}`);
  expect(titles).toEqual([...tries, 'The shop', 'The shop (try 2)']);
});
