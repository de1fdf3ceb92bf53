import { render, screen, within } from '@testing-library/svelte';
import { tick } from 'svelte';
import { expect, test, vi } from 'vitest';
import NodeCopy from '#client/src/pages/student/node/copy/NodeCopy.svelte';
import { openPhone } from './phone-support.ts';

const button = (name: string) => screen.queryByRole('button', { name });
const copy = () => within(screen.getByRole('region', { name: 'Your copy' }));

async function phoneWithConflict() {
  const phone = await openPhone('vector-clock');
  for (const [node, value] of [
    ['n1', 'red'],
    ['n2', 'blue'],
  ])
    phone.cluster.command({ kind: 'operate', node, operation: { kind: 'write', key: 'colour', value } });
  await phone.runUntil(4000);
  return phone;
}

test('the phone leads with the copy in its colour, and keeps the internals one tap away', async () => {
  const phone = await openPhone();
  button('Write blue').click();
  const [{ payload }] = phone.sent('operate');
  phone.cluster.command({ kind: 'operate', node: 'n2', operation: payload['request'] });
  phone.connection.say('operation', { ref: payload['ref'], id: 'n2-1' });
  await phone.runUntil(4000);
  expect(copy().getByText('blue').getAttribute('style')).toContain('#2563eb');
  expect(document.body.textContent).toMatch(/(Leader|Follower).*“blue” was saved/s);
  phone.cluster.command({
    kind: 'operate',
    node: 'n1',
    operation: { kind: 'write', key: 'colour', value: 'red' },
  });
  await phone.runUntil(5000);
  expect(copy().getByText('red')).not.toBeNull();
  expect(document.querySelector('.outcome').textContent).toMatch(/^\s*“blue” was saved\.\s+OK/);
  expect(screen.queryByText('Term')).toBeNull();
  button('Inside your node').click();
  await screen.findByText('Term');
  button('Back to your copy').click();
  await screen.findByRole('region', { name: 'Your copy' });
});

test('the phone follows only its student’s own requests, and learns their truth only at the reveal', async () => {
  const phone = await openPhone('last-write-wins');
  const write = (value) =>
    phone.cluster.command({
      kind: 'operate',
      node: 'n2',
      operation: { kind: 'write', key: 'colour', value },
    });
  await phone.runUntil(4000);
  write('gold');
  await phone.runUntil(4500);
  expect(document.body.textContent).not.toContain('was saved');
  button('Write blue').click();
  write('blue');
  phone.connection.say('operation', { ref: phone.sent('operate')[0].payload['ref'], id: 'n2-2' });
  await phone.runUntil(5000);
  phone.connection.say('fates', {
    act: 1,
    writes: [{ id: 'n2-2', invoked: 4500, fate: 'lost', text: 'Gone.' }],
  });
  await tick();
  expect(document.body.textContent).not.toMatch(/lost|Gone/);
  screen.getByRole('heading', { name: 'Make everyone read your colour' });

  const cause = { node: 'n1', request: { kind: 'write', key: 'colour', value: 'red' } };
  const truths = [
    { id: 'n2-1', truth: 'kept' },
    { id: 'n2-2', truth: 'lost', cause },
  ];
  const verdict = {
    system: 'last-write-wins',
    title: 'LWW',
    availability: 'kept',
    requests: 2,
    unserved: 0,
    consistency: 'given-up',
    stale: 0,
    lost: 1,
    conflicts: 0,
    unrelated: 0,
  };
  const content = { truths, runs: [{ verdict, tally: null }] };
  phone.connection.say('own-round', {
    act: 1,
    round: { board: 'plain', setup: null, number: 1, phase: 'reveal', content },
  });
  await screen.findByRole('heading', { name: 'You were told OK, but a write was lost' }, { timeout: 30_000 });
  expect(document.body.textContent).toMatch(
    /gave up consistency.*1 confirmed write lost.*write colour = blue.*OK.*confirmed, then lost\. “write colour = red” at n1 took/s,
  );
  expect(document.body.textContent).not.toContain('gold');
  expect(button('Write blue')).toBeNull();
  button('Back to your copy').click();
  await screen.findByRole('button', { name: 'Write blue' });
});

test('a conflict that is left for the class offers no write', async () => {
  const phone = await phoneWithConflict();
  expect(button('Write red')).not.toBeNull();
  phone.connection.say('merging', { act: 1, isReserved: true, open: null });
  await tick();
  expect(copy().getAllByRole('listitem')).toHaveLength(2);
  expect(button('Write red')).toBeNull();
});

test('a merge interrupts the internals, and a proposal whose reply is lost is sent again', async () => {
  const phone = await phoneWithConflict();
  button('Inside your node').click();
  phone.connection.say('merging', {
    act: 1,
    isReserved: true,
    open: { number: 3, key: 'colour', mine: null, stakes: [] },
  });
  (await screen.findByRole('radio', { name: 'red' })).click();
  await tick();
  button('Propose this').click();
  await phone.sent('propose')[0].answer({ ok: false, code: 'no-answer' });
  await vi.waitFor(
    () => expect(phone.sent('propose')[1]?.payload).toEqual({ merge: 3, keep: ['red'] }),
    30_000,
  );
});

test.each([
  [{ is: 'closed', mine: 1 }, /^Your answer: Blue$/],
  [{ is: 'revealed' }, /^No vote since you joined\.$/],
  [{ is: 'graded', mine: 1, right: [1, 0], isRight: false }, /^Not this time\.\s+Answer: .*Red/],
] as const)('a vote that is over (%j) folds to one line above the buttons', async (changes, line) => {
  const phone = await openPhone();
  await phone.question({});
  expect([document.querySelector('summary'), button('Write red')]).toEqual([null, null]);
  await phone.question(changes);
  expect(document.querySelector('details:not([open]) > summary').textContent.trim()).toMatch(line);
  expect(button('Write red')).not.toBeNull();
});

test('a changed proposal says that the earlier one still counts', async () => {
  const phone = await phoneWithConflict();
  phone.connection.say('merging', {
    act: 1,
    isReserved: true,
    open: { number: 3, key: 'colour', mine: ['red'], stakes: [] },
  });
  (await screen.findByRole('radio', { checked: false })).click();
  await screen.findByText('Not sent yet. Your earlier proposal still counts.');
});

test('a phone draws as many versions as it counts', () => {
  const values = [['apples'], ['bread'], [], ['eggs', 'figs'], ['figs']];
  render(NodeCopy, { copies: [{ key: 'cart', values, fromRead: false }], isElsewhere: false });
  expect(copy().getByRole('heading').textContent).toContain('5 versions');
  expect(copy().getAllByRole('list')).toHaveLength(5);
});
