import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ScreenWakeLock } from '#client/src/ui/wake-lock.svelte.ts';
import { run } from '../support/scenes.ts';
import { openPhone, stepOf } from './phone-support.ts';
import { summary } from './student-support.ts';

afterEach(() => vi.useRealTimers());

const tap = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const button = (name: string | RegExp) => screen.queryByRole('button', { name });
const text = () => document.body.textContent;
/** The picture's facts as a screen reader has them, and its line of text. */
function known(): string {
  const picture = within(screen.getByRole('region', { name: 'What your node knows' }));
  return [...picture.getAllByRole('listitem'), picture.getByRole('paragraph')]
    .map(({ textContent }) => textContent)
    .join('\n');
}
const write = (value: string) => ({ kind: 'write', key: 'colour', value }) as const;
const card = { ref: 'card-1-12', request: write('red'), button: 'Paint it red', prompt: 'You like red.' };
const result = {
  question: 'Which colour wins?',
  headline: 'Blue wins.',
  mine: 'Blue',
  isRight: true,
  explanation: 'It has the later timestamp.',
  term: { name: 'Last write wins', definition: 'The later write replaces the other.' },
  changed: false,
};

function addToNavigator(name: string, value: unknown) {
  Object.defineProperty(navigator, name, { value, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(navigator, name));
}

describe('a card', () => {
  test('interrupts once, also inside the node, and stays in view there', async () => {
    const vibrate = vi.fn();
    addToNavigator('vibrate', vibrate);
    const phone = await openPhone();
    await phone.activity({});
    await tap('Inside your node');
    document.documentElement.scrollTop = 800;
    await phone.activity({ card });
    expect(screen.getByRole('heading', { name: 'You like red.' })).toBeDefined();
    expect(document.documentElement.scrollTop).toBe(0);
    await tap('Inside your node');
    await phone.activity({ card, isPaused: true });
    expect(screen.getByTestId('role')).toBeDefined();
    expect(button('Paint it red')).not.toBeNull();
    expect(vibrate).toHaveBeenCalledOnce();
  });

  test('is sent once for a double tap, and its outcome is told in plain words, with the error inside the node', async () => {
    const phone = await openPhone();
    phone.cluster.command({ kind: 'isolate', node: 'n2' });
    await phone.activity({ card });
    await tap('Paint it red');
    await tap('Paint it red');
    expect(phone.sent('operate').map(({ payload }) => payload)).toEqual([
      { ref: card.ref, request: card.request },
    ]);
    await phone.activity({});
    await phone.sent('operate')[0].answer({ ok: true, seq: 0 });
    await vi.waitFor(() => expect(known()).toMatch(/Paint it red, waiting/i));
    phone.cluster.command({ kind: 'operate', node: 'n2', operation: card.request });
    await phone.runUntil(20_000);
    expect(known()).toMatch(
      /Paint it red, unanswered.*We don’t know whether “red” was saved.*1 of 3 nodes answers/s,
    );
    await tap('Inside your node');
    expect(text()).toMatch(/timed out|deadline exceeded/);
  });

  test('that repeats a request does not show the outcome of the first one', async () => {
    const phone = await openPhone();
    phone.cluster.command({ kind: 'operate', node: 'n2', operation: card.request });
    await phone.runUntil(5000);
    await phone.activity({ card });
    expect(known()).toContain('Paint it red, OK');
    await tap('Paint it red');
    await phone.activity({});
    expect(known()).toMatch(/Paint it red, waiting/i);
  });

  test('is retried under its ref while it is offered, and no longer', async () => {
    const phone = await openPhone();
    vi.useFakeTimers();
    await phone.activity({ card });
    await tap('Paint it red');
    await phone.sent('operate')[0].answer({ ok: false, code: 'cannot-record' });
    await vi.advanceTimersByTimeAsync(1000);
    expect(text()).toContain('Trying again');
    phone.disconnect();
    await phone.sent('operate')[1].answer({ ok: false, code: 'no-answer' });
    phone.reconnect();
    await phone.activity({ card });
    expect(phone.sent('operate').map(({ payload }) => payload.ref)).toEqual([card.ref, card.ref, card.ref]);

    phone.disconnect();
    await phone.sent('operate')[2].answer({ ok: false, code: 'no-answer' });
    phone.reconnect();
    await vi.advanceTimersByTimeAsync(3000);
    await phone.activity({});
    await vi.advanceTimersByTimeAsync(3000);
    expect(phone.sent('operate')).toHaveLength(3);
    expect(button('Paint it red')).toBeNull();
  });

  test('waits behind an open question', async () => {
    const phone = await openPhone();
    await phone.activity({ card });
    await tap('Inside your node');
    await phone.question({ gradable: false });
    expect(button('1 Red')).not.toBeNull();
    expect(button('Paint it red')).toBeNull();
    await phone.question(null);
    expect(button('Paint it red')).not.toBeNull();
  });
});

describe('an explanation', () => {
  const explanation = {
    paragraphs: ['A <b>copy</b> can be old.', 'So a read asks several.'],
    questions: [{ question: 'Why not all?', answer: 'One may be down.' }],
  };
  const openDialog = () => document.querySelector('dialog[open]');

  test('opens on request, stays text, and closes at the next slide', async () => {
    const phone = await openPhone();
    await phone.activity({ step: stepOf({ nodeSince: 0 }) });
    expect(button('Explain this slide')).toBeNull();
    await phone.activity({ step: stepOf({ nodeSince: 0, explanation }) });
    expect(text()).not.toContain('can be old');
    await tap('Explain this slide');
    await phone.activity({ step: stepOf({ nodeSince: 0, explanation }), isPaused: true });
    expect(openDialog().textContent).toMatch(
      /A <b>copy<\/b> can be old.*asks several.*Why not all\?.*be down/s,
    );
    await phone.activity({ step: stepOf({ slide: 2, nodeSince: 0, explanation }) });
    expect(openDialog()).toBeNull();
  });

  test('waits until the slide’s figure has played', async () => {
    const phone = await openPhone();
    const figure = { kind: 'table', checks: [], runs: [] };
    await phone.activity({
      task: 'wait',
      step: stepOf({ figure, explanation, result, isResultDelayed: true }),
    });
    expect([button('Explain this slide'), screen.queryByText(result.headline)]).toEqual([null, null]);
    await screen.findByRole('button', { name: 'Explain this slide' }, { timeout: 20_000 });
    expect(text()).toContain(result.headline);
  });

  test('closes when the student’s turn comes, and so does a definition', async () => {
    const phone = await openPhone();
    const step = stepOf({ nodeSince: 0, explanation });
    await phone.activity({ step });
    await tap('Explain this slide');
    await phone.activity({ step, card });
    expect([openDialog(), button('Explain this slide')]).toEqual([null, null]);

    await phone.activity({ step });
    await tap('Inside your node');
    await fireEvent.click(within(screen.getByTestId('role')).getByRole('button'));
    await vi.waitFor(() => expect(openDialog()).not.toBeNull(), 20_000);
    await phone.activity({ step, card: { ...card, ref: 'card-1-13' } });
    expect(openDialog()).toBeNull();
  });
});

test('nothing offers or suggests a request until free play opens', async () => {
  const phone = await openPhone('dynamo', 'n1', { n: 3, r: 1, w: 1 });
  const { cluster } = phone;
  await phone.activity({ section: 'lobby', task: 'wait' });
  expect(text()).toMatch(/Two writers.*You’re in.*Node n1/s);
  await tap('Inside your node');
  expect(screen.getByText('Nothing on your node yet')).toBeDefined();
  cluster.command({ kind: 'isolate', node: 'n1' });
  cluster.command({ kind: 'operate', node: 'n1', operation: write('red') });
  cluster.command({ kind: 'operate', node: 'n2', operation: write('green') });
  await phone.runUntil(8000);
  cluster.command({ kind: 'heal', between: null });
  cluster.command({ kind: 'operate', node: 'n1', operation: { kind: 'read', key: 'colour' } });
  await phone.runUntil(90_000);
  await phone.activity({});
  expect(text()).toContain('2 conflicting versions');
  expect(button(/^(Write|Read|Merge)/)).toBeNull();
  expect(text()).not.toMatch(/merge|press read/i);
  await tap('Back to the lesson');
  expect(known()).toMatch(/Your copy: Team colour: holds (red and green|green and red)/);
  expect(button('Free play')).toBeNull();

  await phone.activity({ task: 'result', result, allowsFreePlay: true });
  await tap('Free play');
  for (const name of ['Write', 'Read', 'Merge']) expect(button(name), name).not.toBeNull();
});

test('watching shows whom the node hears, and a pause makes nobody look silent', async () => {
  const phone = await openPhone();
  const { cluster, student } = phone;
  const leader = cluster.world.view('n2').leader;
  await phone.activity({});
  expect(known()).toMatch(leader === 'n2' ? /^Your copy.*leader/ : `${leader}: leader`);
  phone.connection.say('class', summary({ pacePerMille: 10_000 }));
  await vi.waitFor(() => expect(student.seat.clock.now).toBeGreaterThan(3000));
  await phone.activity({ isPaused: true });
  await new Promise((resolve) => setTimeout(resolve, 500));
  expect(student.seat.clock.now).toBe(3000);
  expect(known()).not.toMatch(/no answer|not heard/);

  cluster.command({ kind: 'isolate', node: 'n2' });
  await phone.runUntil(12_000);
  expect(known()).toMatch(/has (had no answer|not heard) from n1 and n3/);
  await tap('Inside your node');
  expect(screen.getByRole('region', { name: 'Your node at work' }).textContent).toMatch(
    /No answer from n1, n3\..*Only 1 of 3 nodes answers/s,
  );
});

test('a step shows nothing of the script’s set-up, or of the step before it', async () => {
  const phone = await openPhone();
  const { cluster } = phone;
  const leader = cluster.world.view('n2').leader === 'n1' ? 'n3' : 'n1';
  await phone.activity({ section: 'lobby', task: 'wait' });
  cluster.command({ kind: 'operate', node: 'n2', operation: { kind: 'lead', key: leader } });
  await phone.runUntil(4000);
  await phone.activity({ step: stepOf({ nodeSince: 4000 }) });
  expect(known()).toMatch(/holds empty.*Nothing new has reached your node/s);
  expect(text()).not.toMatch(/take over|request/i);
  cluster.command({ kind: 'operate', node: 'n2', operation: write('red') });
  await phone.runUntil(4500);
  expect(known()).toMatch(new RegExp(`Write red, OK.*“write red” to ${leader}`, 's'));
  await phone.activity({ step: stepOf({ slide: 2, nodeSince: 4500 }) });
  expect(text()).not.toMatch(/write red/i);
});

test('a read that differs from the copy says that the copy’s value came later', async () => {
  const phone = await openPhone('last-write-wins');
  await phone.activity({});
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: write('orange') });
  await phone.runUntil(4000);
  phone.cluster.command({ kind: 'operate', node: 'n1', operation: write('blue') });
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: { kind: 'read', key: 'colour' } });
  await phone.runUntil(5000);
  expect(known()).toMatch(/got orange.*“blue” reached your node after this read/s);
});

test('a read that differs from the copy is explained even if the phone did not see why', async () => {
  const phone = await openPhone('last-write-wins');
  await phone.activity({});
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: write('orange') });
  await phone.runUntil(4000);
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: { kind: 'read', key: 'colour' } });
  await phone.runUntil(4500);
  expect(text()).not.toContain('Your copy differs');
  phone.cluster.command({ kind: 'operate', node: 'n1', operation: write('blue') });
  phone.cluster.frame(5000);
  phone.connection.say('seat', phone.cluster.seat());
  await vi.waitFor(() => expect(known()).toMatch(/holds blue.*got orange.*Your copy differs/s));
});

test('a key that nobody has written has its opening value, as on the wall', async () => {
  const phone = await openPhone();
  await phone.activity({ keys: [{ key: 'alice', label: 'Alice', opening: 100 }] });
  expect(known()).toMatch(/Alice.*100/);
});

test('a vote has what is given above its choices and the picture below them, and a teacher’s poll does not', async () => {
  const phone = await openPhone();
  const scene = run({ system: 'etcd', nodes: 3, groups: {}, steps: [] }).at(3000);
  const step = stepOf({
    figure: { kind: 'scene', scene, run: null, hasOwnNode: true },
    given: 'n3 is down.',
    teammates: { count: 3, names: ['Ada', 'Ben'] },
  });
  await phone.question({});
  await phone.activity({ task: 'vote', step });
  await screen.findByText('n2 (you)', {}, { timeout: 20_000 });
  expect(text()).toMatch(
    /with Ada, Ben,? and 1 more.*Which colour wins\?.*Given: n3 is down\..*Red.*Blue.*On the wall.*n2 \(you\)/s,
  );
  const ringed = [...document.querySelectorAll('.focused')];
  expect(ringed.map((disc) => disc.textContent.trim())).toEqual(['n2']);
  expect(screen.queryByRole('region', { name: 'What your node knows' })).toBeNull();
  await phone.question({ number: 2, text: 'Ready?' });
  await phone.activity({ task: 'vote', step, hasPoll: true });
  expect(text()).not.toMatch(/Ada|n3 is down|\(you\)/);
});

test('a mark gives way to the next slide’s figure, and then to the takeaway', async () => {
  const phone = await openPhone();
  const wrong = { ...result, mine: 'Red', isRight: false };
  const show = (step, changes = {}) =>
    phone.activity({ task: 'result', result: wrong, step: stepOf(step), ...changes });
  await show({ result: wrong });
  expect(text()).toContain('Not this time.');
  const runs = [{ label: 'etcd', scene: null, cells: [{ holds: true, text: 'Kept' }], requests: {} }];
  const figure = { kind: 'table', checks: ['Blue'], runs };
  await show({ slide: 2, heading: 'Two systems', outcome: 'One keeps it.', figure });
  expect((await screen.findByRole('table', {}, { timeout: 20_000 })).textContent).toMatch(/etcd.*Kept/s);
  expect(text()).toMatch(/Two systems.*One keeps it/s);
  expect(text()).not.toContain('Not this time.');
  await show({ slide: 3, heading: 'The run', figure, result: wrong, isResultDelayed: true });
  await screen.findByRole('heading', { name: 'Not this time.' });
  await show({ slide: 4, heading: 'Clocks decide.', term: result.term }, { section: 'summary' });
  expect(text()).toMatch(/What to remember.*Clocks decide\..*Last write wins/s);
  expect(text()).not.toContain('Not this time.');
  expect(screen.getByRole('link', { name: 'Revision page' }).getAttribute('href')).toBe('/revision');
});

test.each([
  [{}, 'You called it.', 'Your answer: Blue'],
  [{ mine: 'Red', isRight: false }, 'Not this time.', 'Your answer: Red'],
  [{ mine: 'Red', isRight: false, answer: 'Blue' }, 'Not this time.', 'The right answer: Blue'],
  [{ mine: null, isRight: null }, 'The result', 'No vote since you joined.'],
  [{ changed: true }, 'You called it.', 'changed the outcome in your cluster'],
])('the result %j says “%s”, with the term and the explanation', async (changes, verdict, line) => {
  const phone = await openPhone();
  await phone.activity({});
  await tap('Inside your node');
  await phone.activity({ task: 'result', result: { ...result, ...changes } });
  const shown = screen.getByRole('region', { name: verdict }).textContent;
  for (const part of [line, result.headline, result.term.name, result.explanation])
    expect(shown).toContain(part);
  expect(shown.includes('changed the outcome')).toBe('changed' in changes);
});

test('a poll of the teacher’s own stays until it is put away, and the lesson’s closed question does not', async () => {
  const phone = await openPhone();
  await phone.question({ is: 'closed' });
  await phone.activity({});
  expect(text()).toContain('Watch your node.');
  await phone.question({ number: 2, text: 'Ready?', is: 'closed', mine: 1 });
  await phone.activity({ hasPoll: true });
  expect(screen.getByRole('heading', { name: 'Ready?' })).toBeDefined();
});

test('a goal comes with partners and the request form, and says at once when it is reached', async () => {
  const phone = await openPhone();
  const partners = [
    { name: 'Ada', node: 'n1', group: 'Group A' },
    { name: null, node: 'n3', group: 'Group B' },
  ];
  const show = (reached) =>
    phone.activity({ task: 'goal', allowsFreePlay: true, step: stepOf({ goal: { partners, reached } }) });
  await show(null);
  await phone.question({ kind: 'goal', text: 'Get a stale read.', choices: [], is: 'closed' });
  expect(screen.getByRole('heading', { name: 'Get a stale read.' })).toBeDefined();
  expect(text()).toContain('Work with Ada (n1) in Group A; n3 in Group B.');
  await tap('Read');
  expect(phone.sent('operate')).toHaveLength(1);
  await show('n1 wrote red.');
  expect(text()).toMatch(/Goal reached\.\s*n1 wrote red\./);
  expect(screen.queryByRole('heading', { name: 'Get a stale read.' })).toBeNull();
});

test('a plain goal has four colours and Read, and no outcome from before it was set', async () => {
  const phone = await openPhone('last-write-wins');
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: write('grey') });
  await phone.runUntil(4000);
  const goal = { partners: [], reached: null, buttons: { kind: 'values', key: 'motto' } } as const;
  await phone.activity({ task: 'goal', step: stepOf({ goal, nodeSince: 4000 }) });
  expect(text()).not.toContain('was saved');
  expect([button('Delete'), screen.queryByRole('combobox')]).toEqual([null, null]);
  await tap('Write gold');
  await tap('Read');
  expect(phone.sent('operate').map(({ payload }) => payload.request)).toEqual([
    { kind: 'write', key: 'motto', value: 'gold' },
    { kind: 'read', key: 'motto' },
  ]);
});

test('an add gets a tag that no other node makes, and a remove names every tag that the node has seen', async () => {
  const phone = await openPhone('outbox');
  const apples = (kind: 'add' | 'remove', tag: number) => ({ kind, key: 'cart', value: `apples #${tag}` });
  const buttons = { kind: 'tags', key: 'cart', item: 'apples' } as const;
  await phone.activity({ task: 'goal', step: stepOf({ goal: { partners: [], reached: null, buttons } }) });
  expect(button('Remove apples')).toHaveProperty('disabled', true);
  for (const operation of [apples('add', 1), apples('add', 2), apples('add', 5), apples('remove', 5)])
    phone.cluster.command({ kind: 'operate', node: 'n2', operation });
  await phone.runUntil(4000);
  await tap('Add apples');
  await tap('Add apples');
  await tap('Remove apples');
  // Of three nodes, n2 has 2, 5, 8 and so on.
  expect(phone.sent('operate').map(({ payload }) => payload.request)).toEqual([
    apples('add', 8),
    apples('remove', 1),
    apples('remove', 2),
  ]);
});

test('a node uses the wall’s names for nodes, keys and the primary', async () => {
  const phone = await openPhone('primary-replica');
  await phone.activity({ labels: { n1: 'Ada', n2: 'Ben', n3: 'Cleo', colour: 'paint' } });
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: write('red') });
  await phone.runUntil(3500);
  expect(known()).toMatch(/Ada: primary.*Cleo/s);
  expect(known()).not.toMatch(/n\d|leader/);
  await tap('Inside your node');
  const shown = ['Your node at work', 'Latest messages']
    .map((name) => screen.getByRole('region', { name }).textContent)
    .join();
  expect(shown).toMatch(/Ada.*Writes go to the primary, Ada\..*To Ada\s+write paint: red/s);
  expect(shown).not.toMatch(/n\d|leader|colour/);
});

test('a write that the node has stored without a quorum is shown as unconfirmed', async () => {
  const phone = await openPhone();
  const { cluster } = phone;
  await phone.activity({});
  cluster.command({ kind: 'operate', node: 'n2', operation: { kind: 'lead', key: 'n2' } });
  await phone.runUntil(6000);
  cluster.command({ kind: 'isolate', node: 'n2' });
  cluster.command({ kind: 'operate', node: 'n2', operation: write('blue') });
  await phone.runUntil(6300);
  expect(known()).toMatch(/holds empty\n.*Your node has stored “blue”, but/s);
  expect(document.querySelector('.chip.uncommitted').textContent).toContain('blue?');
});

test('a reply without a value says so', async () => {
  const phone = await openPhone('dynamo', 'n1', { n: 3, r: 3, w: 1 });
  await phone.activity({});
  phone.cluster.command({ kind: 'operate', node: 'n1', operation: { kind: 'read', key: 'colour' } });
  await phone.runUntil(3500);
  await vi.waitFor(() => expect(known()).toContain('got “empty” back'));
  await tap('Inside your node');
  expect(text()).toContain('colour has no value');
});

test('the top bar has the role in the story, and no group that exists only for grading', async () => {
  const phone = await openPhone();
  for (const group of ['rest', null]) {
    phone.connection.say('class', summary({ group }));
    await phone.activity({});
    expect(text()).not.toMatch(/group/i);
  }
  await phone.activity({ role: 'Box office' });
  expect(screen.getByRole('banner').textContent).toContain('Box office');
});

describe('a node describes itself without contradiction:', () => {
  test('a primary with nothing to replicate is not cut off', async () => {
    const phone = await openPhone('primary-replica', 'n1');
    await tap('Inside your node');
    await phone.runUntil(20_000);
    expect(phone.cluster.world.view('n1').role).toBe('primary');
    expect(text()).not.toContain('No answer');
  });

  test('DynamoDB has leaders', async () => {
    await openPhone('dynamodb', 'n1');
    await tap('Inside your node');
    expect(text()).toContain('Each range of keys has its own leader');
  });

  test('a crashed server whose client still sends requests does not count as answering', async () => {
    const phone = await openPhone('etcd', 'n2');
    await tap('Inside your node');
    const { cluster } = phone;
    cluster.command({ kind: 'operate', node: 'n2', operation: { kind: 'lead', key: 'n2' } });
    await phone.runUntil(8000);
    cluster.command({ kind: 'crash', node: 'n1', disk: 'kept', only: 'server' });
    for (let time = 9000; time < 20_000; time += 1000) {
      cluster.command({ kind: 'operate', node: 'n1', operation: write('red') });
      await phone.runUntil(time);
    }
    expect(text()).toContain('2 of 3 nodes answer');
  });
});

test('a wake lock that was refused on load is requested again at the first tap', async () => {
  const sentinel = Object.assign(new EventTarget(), { release: vi.fn() });
  const request = vi.fn().mockRejectedValueOnce(new Error('NotAllowedError')).mockResolvedValue(sentinel);
  addToNavigator('wakeLock', { request });
  const lock = new ScreenWakeLock();
  await new Promise((resolve) => setTimeout(resolve));
  expect(lock.isHeld).toBe(false);
  await fireEvent.click(document.body);
  await vi.waitFor(() => expect(lock.isHeld).toBe(true));
  await fireEvent.click(document.body);
  expect(request).toHaveBeenCalledTimes(2);
  lock.stop();
  expect(sentinel.release).toHaveBeenCalledOnce();
});

test('only the first sentence of a long caption is the heading', async () => {
  const phone = await openPhone();
  const [first, second] = ['The partition begins, and n1 writes.', 'Its message never reaches n2.'];
  const figure = { kind: 'table', checks: ['Blue'], runs: [] };
  await phone.activity({ task: 'result', step: stepOf({ heading: `${first} ${second}`, figure }) });
  expect(screen.getByRole('heading', { name: first })).toBeTruthy();
  expect(screen.getByText(second).tagName).toBe('P');
});

test('the whole caption stands above the picture of the node', async () => {
  const phone = await openPhone();
  const [first, second] = ['n4 writes orange on its side of the partition.', 'Then n2 writes blue.'];
  await phone.activity({ caption: `${first} ${second}`, step: stepOf({ nodeSince: 0 }) });
  expect(screen.getByRole('heading', { name: first })).toBeTruthy();
  expect(screen.getByText(second).tagName).toBe('P');
});

test('a wrong voter reads the right answer once', async () => {
  const phone = await openPhone();
  const wrong = { ...result, mine: 'Red', isRight: false, answer: result.headline };
  await phone.activity({ task: 'result', result: wrong, step: stepOf({ result: wrong }) });
  expect(screen.getByRole('main').textContent.split(result.headline)).toHaveLength(2);
});
