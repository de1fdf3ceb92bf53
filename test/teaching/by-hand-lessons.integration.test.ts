import { expect, test } from 'vitest';
import { BUILT_IN } from '../lessons/support.ts';
import { playThinking } from './thinking-class.ts';
import { giveUnrulyLesson } from './unruly-class.ts';
import { VirtualClass } from './virtual-class.ts';

const [COMMIT, ELECTION] = ['32-commit-by-hand', '33-election-by-hand'];

/** The protocols' rules, from what a phone shows. */
const RULES = {
  prepare: ({ accounts }) => (accounts.every(({ balance, by }) => balance + by >= 0) ? 'yes' : 'no'),
  outcome: ({ yes }) => (yes.length === 2 ? 'commit' : 'abort'),
  doubt: () => 'wait',
  vote: ({ votedFor }) => (votedFor === null ? 'grant' : 'deny'),
  claim: ({ yes }) => (yes.length > 2 ? 'lead' : 'decline'),
};

/** The damage in each debrief, where everybody follows the rules but for the `habits` of some nodes. */
async function debriefs(id, habits) {
  const room = await VirtualClass.open(id, 5);
  for (const node of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    room.at(node, 1).prefers = ({ kind, facts }) => habits[node]?.[kind] ?? RULES[kind](facts);
  }
  const found = [];
  while (found.length < 3) {
    await room.press('next');
    await room.until(() => room.teacher.notes.next.does === 'slide', 600_000);
    if (room.wall.slide.content.kind !== 'debrief') continue;
    await room.until(() => room.wall.slide.content.report !== null);
    const { damage } = room.wall.slide.content.report;
    found.push(damage.map(({ kind, amount, move }) => [amount ?? kind, move.node, move.option].join(' ')));
  }
  expect(room.errors).toEqual([]);
  return found;
}

test('in doubt, the same guess is right for one node and wrong for another', async () => {
  const guess = { doubt: 'abort' };
  expect(await debriefs(COMMIT, { n3: guess, n5: guess, n4: { doubt: 'commit' } })).toEqual([
    [],
    ['-20 n3 abort'],
    ['400 n4 commit'],
  ]);
});

test('one node that votes twice elects two leaders, and so does a claim without a majority', async () => {
  expect(await debriefs(ELECTION, { n3: { vote: 'grant' }, n1: { claim: 'lead' } })).toEqual([
    ['two leaders n3 grant'],
    ['two leaders n3 grant', 'copies differ n3 grant'],
    ['two leaders n1 lead'],
  ]);
});

test.each([COMMIT, ELECTION])(
  'in %s everybody decides in every round, whatever the others press',
  async (id) => {
    // Quick students, so that nobody's only decision of a round runs into the time limit.
    const { fewestInRound, errors } = await playThinking(id, 5, 2000, 1);
    expect(fewestInRound).toBeGreaterThanOrEqual(1);
    expect(errors).toEqual([]);
  },
);

test.each([COMMIT, ELECTION])('unruly classes finish %s', async (id) => {
  const file = BUILT_IN.find((lesson) => lesson.id === id);
  const seen = [];
  for (const [seed, students] of [
    [1, 5],
    [2, 7],
  ])
    seen.push(...(await giveUnrulyLesson(seed, { file, students })));
  expect(seen).toContain('decide');
});
