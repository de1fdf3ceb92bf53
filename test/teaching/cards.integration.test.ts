import { expect, test } from 'vitest';
import { CARD_TIMEOUT_MS } from '#shared/teaching/progress/next-action.ts';
import { sweepCases } from '../support/sweep.ts';
import { EXAMPLE, STAGED, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

/** A class whose student at n2 holds the first card and does nothing by themselves. */
async function withFirstCard(students = 3) {
  const room = await VirtualClass.open(STAGED, students);
  const student = room.at('n2');
  student.obeys = false;
  await room.press('next');
  await room.until(() => student.activity.card !== null);
  return { room, student };
}

test('time is paused for a card, and a bot plays it after the timeout', async () => {
  const { room, student } = await withFirstCard(1);
  await room.pass(CARD_TIMEOUT_MS - 1000);
  expect(student.activity).toMatchObject({
    isPaused: true,
    card: { button: 'Paint it red' },
    allowsFreePlay: false,
  });
  expect(room.wall.slide.content.waiting).toEqual([{ who: 'n2', button: 'Paint it red', clusters: 1 }]);
  expect(room.teacher.notes.waitingFor).toEqual([{ name: 'Student 1', node: 'n2', button: 'Paint it red' }]);
  expect(room.commands()).toEqual([[]]);
  await room.pass(1100);
  expect(student.activity.card).toBeNull();
  expect(room.commands()).toMatchObject([[{ at: 500, command: { operation: write('red') } }]]);
});

test('a student with extra time keeps their card four times as long', async () => {
  const { room, student } = await withFirstCard(1);
  await room.cue({ kind: 'extra-time', person: student.person, isGiven: true });
  await room.pass(4 * CARD_TIMEOUT_MS - 2000);
  expect(student.activity.card).not.toBeNull();
  await room.pass(2100);
  expect(student.activity.card).toBeNull();
});

test('another request is accepted, but does not complete the card', async () => {
  const { room, student } = await withFirstCard();
  expect(await student.send('operate', { ref: newRef(), request: write('blue') })).toMatchObject({
    ok: true,
  });
  await room.pass(500);
  expect(student.activity.card).not.toBeNull();
});

test('a card counts once, however often it is tapped and whoever is first', async () => {
  const { room, student } = await withFirstCard();
  const { ref, request } = student.activity.card;
  const taps = await room.settle(
    Promise.all([student.playCard(), student.playCard(), room.press('skip-cards')]),
  );
  expect(taps.map(({ ok }) => ok)).toEqual([true, true, true]);
  await room.restart('kill');
  expect(await room.settle(student.send('operate', { ref, request }))).toMatchObject({ ok: true });
  expect(room.commands()[0]).toHaveLength(1);
});

test('a tap that arrives after a bot has played the card changes nothing', async () => {
  const { room, student } = await withFirstCard();
  const { ref, request } = student.activity.card;
  await room.press('skip-cards');
  expect(await room.settle(student.send('operate', { ref, request }))).toMatchObject({
    ok: false,
    code: 'refused',
  });
  expect(room.commands()[0]).toHaveLength(1);
});

test('a card that is recorded under another request ID, as in release 0.2, counts after a restart', async () => {
  const { room, student } = await withFirstCard();
  await student.send('operate', { ref: newRef(), request: student.activity.card.request });
  await room.restart('kill');
  await room.until(() => room.teacher.notes.next.does === 'slide');
  expect(room.commands()[0]).toHaveLength(1);
  expect(room.wall.slide.content.disturbance).toBeNull();
});

test('a phone that was asleep comes back without the card that a bot has played', async () => {
  const { room, student } = await withFirstCard();
  student.disconnect();
  await room.until(() => room.commands()[0].length === 1, 6000);
  student.connect(room.classroom);
  expect(student.activity.card).toBeNull();
});

test('a slow student holds up their own cluster only', async () => {
  const { room } = await withFirstCard(6);
  await room.pass(3000);
  expect(room.commands().map(({ length }) => length)).toEqual([0, 1]);
  expect(room.wall.slide.content.tally).toMatchObject({ clusters: 2, finished: 1 });
});

test('a latecomer’s new cluster catches up with the set-up', async () => {
  const room = await VirtualClass.open(EXAMPLE, 3);
  await room.playTo('predict');
  const late = await room.join();
  await room.vote(late, 1);
  await room.playTo('result');
  const [first, second] = room.commands().map((entries) => entries.map(({ at }) => at));
  expect(second).toEqual(first);
  expect(late.activity.result).toMatchObject({ isRight: true, changed: false });
});

test.each([
  { kind: 'isolate', node: 'n1' },
  { kind: 'skew', node: 'n1', offset: 60_000 },
])('no cluster is added after a fault: $kind', async (command) => {
  const room = await VirtualClass.open(
    { form: { system: 'last-write-wins', nodes: 2, overflow: 'grow' } },
    2,
  );
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command }));
  const late = await room.join();
  expect(late.latest['part']).toMatchObject({ clusters: 1, sharing: 1 });
});

test('people get the nodes with cards before bots do, and the leading role rotates', async () => {
  const room = await VirtualClass.open(EXAMPLE, 1);
  expect(room.at('n2')).toBe(room.students[0]);
  await room.join();
  await room.join();
  const leads = new Set([room.at('n2')]);
  for (let i = 0; i < 2; i++) {
    await room.press('restart');
    leads.add(room.at('n2'));
  }
  expect(leads.size).toBe(3);
});

test.each(sweepCases([3, 30, 120], (students) => students < 120))(
  'every one of %i students is dealt a card',
  async (students) => {
    const room = await VirtualClass.open('05-both-said-yes', students);
    await room.playTo('result');
    const played = room.commands().flatMap((entries, cluster) => {
      return entries
        .filter(({ ref }) => ref?.startsWith('lesson-'))
        .map(({ command }) => `${cluster} ${command['node']}`);
    });
    expect(new Set(played).size).toBe(students);
  },
);
