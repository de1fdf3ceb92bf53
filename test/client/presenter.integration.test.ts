import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { assess } from '#shared/analysis/situation.ts';
import { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
import Views from '#client/src/pages/console/views/Views.svelte';
import { ConsoleClassroom } from '#client/src/pages/console/state/console-classroom.svelte.ts';
import { ClusterConsole } from '#client/src/pages/console/state/cluster-console.svelte.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import type { PresenterNotes, Slide, SlideContent, SlideQuestion } from '#shared/teaching/slide.ts';
import { HEADER, Run } from './console-support.ts';
import { FakeConnection } from './student-support.ts';

const CODE = 'K7M2QD';
const SECRET = 'u5fPfsTcIgajCFJ2H-uOa-6cOPg8HR40iYBLd7Vf9Pk';

const SCENE: SlideContent = {
  kind: 'scene',
  caption: 'n4 writes green.',
  outcome: null,
  scene: null,
  run: null,
  isPlaying: false,
  waiting: [],
  tally: null,
  disturbance: null,
  goal: null,
};
const NOTES: PresenterNotes = {
  act: 1,
  showsClassCluster: true,
  say: 'Both sides accept writes.',
  faq: [{ question: 'Why is green lost?', answer: 'Its timestamp is older.' }],
  question: { text: 'Which survives?', choices: ['Green', 'Blue'], counts: [[3, 4]], expected: 'Blue' },
  waitingFor: [],
  sections: ['lobby', 'setup', 'predict', 'run', 'result', 'summary'],
  next: { does: 'slide', to: 'scene', closesSparseVote: false },
  canVoteAgain: false,
};
const LOBBY = { index: 0, section: 'lobby', content: { kind: 'lobby', students: 0, scene: null } } as const;
const POLL = {
  number: 2,
  vote: 1,
  text: 'Ready?',
  kind: 'choice',
  choices: ['Yes', 'No'],
  span: null,
  is: 'open',
  gradable: false,
  mine: null,
  answered: { count: 9, of: 20 },
  counts: [[777, 2]],
  right: null,
  isRight: null,
  by: null,
  why: null,
} as const;

function voting(changes: Partial<SlideQuestion>): Partial<Slide> {
  const question: SlideQuestion = {
    text: 'Which survives?',
    kind: 'choice',
    choices: ['Green', 'Blue'],
    range: null,
    isOpen: true,
    round: 1,
    answered: 7,
    students: 8,
    ...changes,
  };
  return {
    index: 2,
    section: 'predict',
    content: { kind: 'question', question, given: null, scene: null, goal: null },
  };
}

let connection: FakeConnection;
/** The wall's own socket, for the console's picture. */
let screenConnection: FakeConnection;
let wall: Wall;
let clusterConsole: ClusterConsole;

function open(): void {
  connection = new FakeConnection();
  const classroom = new ConsoleClassroom(CODE, connection, () => SECRET);
  classroom.listen(connection);
  clusterConsole = new ClusterConsole(classroom, connection, HEADER.id);
  clusterConsole.live.simulation = new Run().simulation;
  screenConnection = new FakeConnection();
  wall = new Wall(CODE, () => screenConnection);
  show();
  render(Views, {
    clusterConsole,
    wall,
    key: new InstructorKey(CODE),
    secret: SECRET,
    onrotated: () => undefined,
  });
}

function show(changes: Partial<Slide> = {}, notes: Partial<PresenterNotes> = {}): void {
  const slide: Slide = {
    lesson: { id: 'test', title: 'Concurrent writes', minutes: 7 },
    index: 3,
    count: 9,
    section: 'run',
    isReview: false,
    hasPoll: false,
    content: SCENE,
    ...changes,
  };
  connection.say('slide', { slide, notes: { ...NOTES, ...notes } });
  screenConnection.say('slide', { slide, notes: null });
  flushSync();
}

function poll(changes: object = {}): void {
  connection.say('question', { question: { ...POLL, ...changes } as never });
  screenConnection.say('question', { question: { ...POLL, counts: null, ...changes } as never });
  flushSync();
}

/** The moves and other cues sent so far. */
function sent(): string[] {
  return connection.asked.map(({ payload }) => {
    const { cue } = payload as { cue: { kind: string; move?: string } };
    return cue.move ?? cue.kind;
  });
}

async function acknowledge(afterMs = 600, reply: object = { ok: true }): Promise<void> {
  await connection.asked.at(-1)?.answer(reply);
  await vi.advanceTimersByTimeAsync(afterMs);
}

const button = (name: string | RegExp, root = document.body) => within(root).getByRole('button', { name });
const press = (name: string | RegExp, root?: HTMLElement) => fireEvent.click(button(name, root));
const key = (name: string, more = {}) => fireEvent.keyDown(document.body, { key: name, ...more });
const dialog = (): HTMLElement => [...document.querySelectorAll<HTMLElement>('dialog[open]')].at(-1)!;
const pageText = (): string => document.body.textContent;

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  sessionStorage.clear();
  // On a lesson's last slide, the console asks what the class has had.
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ ok: true, given: [] })));
  open();
});
afterEach(() => {
  cleanup();
  clusterConsole.stop();
  wall.close();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('the explanation stands above the notes as plain text, and nothing is shown twice', () => {
  const paragraphs = ['Blue is <b>later</b>.', 'So green is lost.'];
  const timesShown = (text: string) => pageText().split(text).length - 1;
  show({}, { explanation: { paragraphs, questions: NOTES.faq } });
  expect([...paragraphs, NOTES.say, NOTES.faq[0].answer].map(timesShown)).toEqual([1, 1, 1, 1]);
  expect(pageText().indexOf(paragraphs[1])).toBeLessThan(pageText().indexOf(NOTES.say));

  show({}, { explanation: { paragraphs, questions: [] }, say: paragraphs.join('\n\n') });
  expect(paragraphs.map(timesShown)).toEqual([1, 1]);
});

describe('Next and Back', () => {
  test('a press names the slide it was meant for, and a double click advances once', async () => {
    await press('Next step');
    expect(connection.asked[0]?.payload).toMatchObject({ cue: { move: 'next', act: 1, from: 3 } });
    show({ index: 4 });
    await acknowledge(300);
    await press('Next step');
    expect(sent()).toEqual(['next']);
    await vi.advanceTimersByTimeAsync(300);
    await press('Next step');
    expect(connection.asked[1]?.payload).toMatchObject({ cue: { from: 4 } });
  });

  test('an impatient press on a slow connection is not sent', async () => {
    await press('Next step');
    await vi.advanceTimersByTimeAsync(3000);
    await press('Next step');
    expect(sent()).toEqual(['next']);
  });

  test('a card cannot be skipped by the press that follows the one that dealt it', async () => {
    await key('PageDown');
    const waitingFor = 'ABCDEFGH'.split('').map((name) => ({ name, node: 'n4', button: 'Write green' }));
    show({ index: 4 }, { next: { does: 'skip-cards' }, waitingFor });
    await acknowledge(1000);
    await key('PageDown');
    expect(sent()).toEqual(['next']);
    expect(pageText()).toContain('n4 to tap “Write green”: A, B, C, D, E, F and 2 more');
    await vi.advanceTimersByTimeAsync(600);
    await press('Continue without them');
    expect(sent()).toEqual(['next', 'skip-cards']);
  });

  test('a goal is called a goal, and Next says that it closes it', async () => {
    const next = { does: 'slide', to: 'scene', goal: 'close-and-heal', closesSparseVote: false } as const;
    show(voting({ kind: 'goal', choices: [], isOpen: false }), { hasGoal: true, next });
    await press('Close the goal and heal');
    expect(sent()).toEqual(['next']);
    expect(pageText()).toContain('Goal');
    expect(pageText()).not.toContain('Predict');
  });

  test('a nearly empty vote is closed only after a question, which a clicker can answer', async () => {
    show(voting({ answered: 1 }), { next: { does: 'slide', to: 'scene', closesSparseVote: true } });
    await press('Close the vote and run it');
    expect(screen.getByRole('alert').textContent).toBe('Only 1 of 8 has voted. Close the vote anyway?');
    await vi.advanceTimersByTimeAsync(700);
    await press('Close the vote anyway');
    await key('PageUp');
    expect(screen.queryByRole('alert')).toBeNull();
    for (const expected of [[], ['next']]) {
      await vi.advanceTimersByTimeAsync(1600);
      await key('PageDown');
      expect(sent()).toEqual(expected);
    }
  });

  test('keys move, except when held, modified, typed into a field or pressed in a dialog that waits for an answer', async () => {
    for (const name of ['ArrowRight', 'ArrowDown', 'PageDown', 'ArrowLeft', 'ArrowUp', 'PageUp']) {
      await key(name);
      await acknowledge();
    }
    expect(sent()).toEqual(['next', 'next', 'next', 'back', 'back', 'back']);
    await key('ArrowRight', { repeat: true });
    await key('ArrowLeft', { altKey: true });
    // The fault shortcuts of the full console.
    for (const name of ['c', 'h']) await key(name);
    expect(await fireEvent.keyDown(button('Next step'), { key: 'Enter', repeat: true })).toBe(false);
    const field = document.body.appendChild(document.createElement('input'));
    await fireEvent.keyDown(field, { key: 'ArrowRight' });
    field.remove();
    await press('Menu');
    await press('Restart lesson', dialog());
    await key('ArrowDown');
    await key('PageDown');
    expect(connection.asked).toHaveLength(6);
  });

  test('a clicker’s blank-screen key blanks the wall, and does not move', async () => {
    await key('.');
    expect(connection.asked.map(({ payload }) => payload.cue)).toEqual([{ kind: 'blank', shown: true }]);
  });

  test.each([
    ['<select></select>', ['PageDown']],
    ['<input type="radio">', ['PageDown']],
    ['<button></button>', ['PageDown', 'ArrowRight', 'ArrowDown']],
    ['<div data-scrolls></div>', ['PageDown', 'ArrowRight', ' ']],
  ])('%s keeps its own keys only when it was reached by Tab', async (html, movingAfterTab) => {
    const keys = ['PageDown', 'ArrowRight', 'ArrowDown', ' '];
    const parent = document.body.appendChild(document.createElement('div'));
    parent.innerHTML = html;
    const control = parent.children[0]!;
    async function movingKeys(): Promise<string[]> {
      const moving: string[] = [];
      for (const name of keys) {
        const before = sent().length;
        const isLeftToControl = await fireEvent.keyDown(control, { key: name });
        expect(sent().length - before).toBe(isLeftToControl ? 0 : 1);
        if (!isLeftToControl) moving.push(name);
        await acknowledge();
      }
      return moving;
    }
    await fireEvent.pointerDown(control);
    expect(await movingKeys()).toEqual(keys);
    await key('Tab');
    expect(await movingKeys()).toEqual(movingAfterTab);
    parent.remove();
  });

  test('keys and buttons step through the motion, and Next still moves one slide', async () => {
    for (const name of ['s', 'a']) {
      await key(name);
      await acknowledge(0);
    }
    await press('Later step (S)');
    await acknowledge(0);
    await key('PageDown');
    expect(sent()).toEqual(['step-forward', 'step-back', 'step-forward', 'next']);
  });

  test('R or a button plays a picture again, and Next does not wait for it', async () => {
    await key('r');
    await acknowledge(0);
    await press('Play again');
    await acknowledge(0);
    await key('PageDown');
    await acknowledge();
    show(voting({}));
    await key('r');
    expect(sent()).toEqual(['play-again', 'play-again', 'next']);
    expect(screen.queryByRole('button', { name: 'Play again' })).toBeNull();
  });

  test('nothing is sent while a scene plays, before the first slide or after the last', async () => {
    show({}, { next: { does: 'wait' } });
    await key('PageDown');
    show(LOBBY);
    await key('PageUp');
    show({ index: 8, section: 'summary' }, { next: { does: 'end' } });
    await key('PageDown');
    expect(sent()).toEqual([]);
  });

  test('a refusal is shown in words, until the connection is back', async () => {
    await press('Next step');
    await acknowledge(600, { ok: false, code: 'offline' });
    expect(screen.getByRole('alert').textContent).toContain('not connected');
    connection.become({ kind: 'online' });
    flushSync();
    expect(screen.queryByRole('alert')).toBeNull();
  });
});

describe('notes', () => {
  test('votes and the expected answer are shown on request, and hidden again in the next lesson', async () => {
    expect(pageText()).not.toContain('Blue');
    await press('Show votes and expected answer');
    expect(pageText()).toMatch(/Blue\s+Votes:\s+4.*Expected answer: Blue/s);
    show({ index: 4 });
    expect(pageText()).toContain('Expected answer: Blue');
    show({}, { act: 2 });
    expect(pageText()).not.toContain('Blue');
  });

  test('a slide without notes gets no filler, and the lobby keeps likely questions back', () => {
    show({}, { say: null });
    expect(pageText()).not.toContain('What to do');
    expect(pageText()).toContain('Its timestamp is older.');
    show(LOBBY);
    expect(pageText()).toContain('move that window to the projector');
    expect(pageText()).not.toContain('Its timestamp is older.');
  });

  test('a discussion is suggested when enough students have voted and they disagree', async () => {
    const counted = (counts: number[]) => ({
      canVoteAgain: true,
      question: { ...NOTES.question, counts: [counts] },
    });
    show(voting({ answered: 2 }), counted([1, 1]));
    expect(pageText()).not.toMatch(/class is split|Most students agree/);
    show(voting({}), counted([1, 6]));
    expect(pageText()).toContain('Most students agree');
    show(voting({}), counted([3, 4]));
    expect(pageText()).toContain('The class is split');
    await press('Discuss and vote again');
    expect(sent()).toEqual(['vote-again']);
  });
});

test('a cut on the lesson’s map, and “What if we cut here?”, play on a copy', async () => {
  const { live } = clusterConsole;
  live.networkView = networkViewOf(live.simulation);
  live.situation = assess(live.simulation);
  flushSync();
  await press(/^Links between Group A and Group B: up/);
  await acknowledge();
  await press('Try it: What if we cut here?');
  expect(connection.asked.map(({ payload }) => payload)).toMatchObject([
    { cue: { kind: 'what-if', from: 3, steps: [{ kind: 'cut' }] } },
    { cue: { kind: 'what-if', from: 3, steps: [] } },
  ]);
});

test('a slide that shows another cluster offers no cut on a copy', () => {
  const { live } = clusterConsole;
  live.networkView = networkViewOf(live.simulation);
  live.situation = assess(live.simulation);
  show({}, { showsClassCluster: false });
  expect(pageText()).toContain('Why is green lost?');
  expect(pageText()).not.toMatch(/What if we cut here|on a copy/);
});

describe('a mirrored screen', () => {
  test('shows no notes, answer, poll counts or private link, also after a reload', async () => {
    history.replaceState(null, '', `#${SECRET}`);
    await press('Show votes and expected answer');
    await press('Menu');
    await press('Present on this screen', dialog());
    expect(location.hash).toBe('');
    cleanup();
    clusterConsole.stop();
    wall.close();
    open();
    await vi.dynamicImportSettled();
    await key('Escape');
    expect(pageText()).toContain('n4 writes green.');
    await key('ArrowRight');
    expect(sent()).toEqual(['next']);
    expect(document.body.innerHTML).not.toMatch(/Blue|Both sides|timestamp|private link<\/span|u5fPfs/);
    show({ hasPoll: true });
    poll();
    expect(pageText()).toContain('Ready?');
    expect(pageText()).not.toContain('777');
  });
});

describe.each([
  ['the presenter view', 'Menu', null],
  ['all controls', 'Menu', 'All controls'],
  ['a mirrored screen', 'Menu', 'Present on this screen'],
])('in %s', (_name, menu, view) => {
  beforeEach(async () => {
    if (view === 'Present on this screen') await press(menu);
    if (view !== null) await press(view);
  });

  test('the menu opens the teacher’s guide in a new tab', async () => {
    show({});
    await press(menu);
    const link = within(dialog()).getByRole('link', { name: 'Manual' });
    expect(link.getAttribute('href')).toBe('/manual/teaching/first-class.html');
    expect(link.getAttribute('target')).toBe('_blank');
  });

  test.each([
    ['Restart lesson', 'Restart', 'restart'],
    ['Free play', 'Start free play', 'free-play'],
  ])('%s asks first, unless no lesson is in progress', async (item, confirm, move) => {
    show({}, { next: { does: 'wait' } });
    for (const answer of ['Continue the lesson', confirm]) {
      expect(sent()).toEqual([]);
      await press(menu);
      await press(item, dialog());
      await fireEvent.click(button(confirm, dialog()), { detail: 2 });
      expect(sent()).toEqual([]);
      await press(answer, dialog());
    }
    show(LOBBY, { act: 2 });
    await acknowledge();
    await press(menu);
    await press(item, dialog());
    await acknowledge();
    expect(sent()).toEqual([move, move]);
  });

  test('Next shows the answers of a poll and then returns to the lesson', async () => {
    show({ hasPoll: true });
    poll();
    await key('PageDown');
    poll({ is: 'revealed' });
    await acknowledge();
    await press('Back to the lesson');
    expect(sent()).toEqual(['reveal', 'dismiss']);
  });

  test('the lesson’s own question cannot be closed or dismissed', () => {
    show(voting({}));
    poll({ text: 'Which survives?' });
    expect(screen.queryByRole('button', { name: /^(Dismiss|Close the vote)$/ })).toBeNull();
  });
});

test('a class in free play can be given a lesson, which closes all controls', async () => {
  const posted: unknown[] = [];
  vi.stubGlobal('fetch', (path: string, request?: RequestInit) => {
    if (request?.method === 'POST') posted.push([path, request.headers, JSON.parse(request.body as string)]);
    return Promise.resolve({ json: () => Promise.resolve({ ok: true }) });
  });
  await press('All controls');
  connection.say('slide', { slide: null, notes: null });
  flushSync();
  await press('Menu');
  await press('Another round or lesson…', dialog());
  await vi.dynamicImportSettled();
  await vi.advanceTimersByTimeAsync(0);
  await press(/^Writing on both sides/, dialog());
  await vi.advanceTimersByTimeAsync(0);
  expect(posted).toMatchObject([
    [`/api/classrooms/${CODE}/lesson`, { Authorization: `Bearer ${SECRET}` }, { lesson: '05-both-said-yes' }],
  ]);
  show(LOBBY, { act: 2 });
  expect(button('All controls').getAttribute('aria-expanded')).toBe('false');
});

test('the Ask dialog says what is wrong, cuts nothing, and takes a tolerance of 0.5', async () => {
  await press('Menu');
  await press('Ask your own question', dialog());
  const form = within(dialog());
  const type = (label: string, value: string) =>
    fireEvent.input(form.getByRole('textbox', { name: label }), { target: { value } });
  const errors = () => form.queryAllByRole('alert').map(({ textContent }) => textContent);
  expect(errors()).toEqual([]);
  await fireEvent.submit(button('Ask everybody'));
  expect(errors()).toEqual(['Enter a question.', 'Enter at least two answers.']);
  await fireEvent.click(form.getByRole('radio', { name: 'A number' }));
  await type('Right answer', '3');
  await type('Question', 'x'.repeat(354));
  expect(errors()).toEqual(['This is 354 characters long. Shorten it to 300 or fewer.']);
  await type('Question', 'How many?');
  await type('Allowed error', '0.5');
  await fireEvent.submit(button('Ask everybody'));
  await fireEvent.submit(button('Ask everybody'));
  expect(connection.asked).toMatchObject([
    { payload: { cue: { question: { number: { within: 0.5 } }, key: 3 } } },
  ]);
});
