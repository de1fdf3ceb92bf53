import { expect, test } from 'vitest';
import { BUILT_IN } from '../lessons/support.ts';
import { playThinking } from './thinking-class.ts';
import { giveUnrulyLesson } from './unruly-class.ts';
import { VirtualClass } from './virtual-class.ts';

const ID = '31-box-office';

/** The rule that never sells twice. */
const byMajority = ({ kind, facts }) =>
  kind === 'merge' ? 'mine' : facts.yes.length > 2 && facts.soldTo === null ? 'sell' : 'refuse';
const unlessObjected = ({ kind, facts }) =>
  kind === 'merge' ? 'mine' : facts.no.length === 0 ? 'sell' : 'refuse';

/** Two clusters: the first prefers consistency, the second availability. */
async function openClass() {
  const room = await VirtualClass.open(ID, 10);
  for (const node of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    room.at(node, 1).prefers = byMajority;
    room.at(node, 2).prefers = unlessObjected;
  }
  return room;
}

test('a round hides the partition, and its debrief traces the damage to the moves', async () => {
  const room = await openClass();
  await room.playTo('setup', 'round');
  const [n1, n3] = [room.at('n1', 2), room.at('n3', 2)];
  expect(room.wall.slide.content).toEqual({
    ...{ kind: 'round', caption: expect.stringContaining('Round 1'), isPlaying: false },
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clusters: [1, 2].map(() => ({ share: 1, deciding: [] })),
  });
  expect(n1.latest['moves'].rounds).toEqual([]);
  expect(JSON.stringify(n1.latest)).not.toMatch(/partition|"cut"/i);

  await room.press('next');
  await room.pass(300);
  const debrief = room.wall.slide.content;
  expect(debrief).toMatchObject({ cluster: { shown: 2 }, total: { ok: 30, fail: 10, damage: 4 } });
  expect(debrief.report.score).toEqual({ ok: 19, fail: 1, damage: 4 });
  expect(debrief.report.scene.links).toMatchObject([{ cut: 'both' }]);
  expect(debrief.report.damage.map(({ key, move }) => `${key} ${move.node} ${move.option}`)).toEqual([
    '2A n1 sell',
    '2C n1 sell',
    '3B n2 sell',
    '3D n2 sell',
  ]);
  expect(JSON.stringify(room.wall.slide)).not.toContain('Student');
  const [own, other] = [n1, n3].map(({ latest }) => latest['moves'].rounds[0].moves);
  expect(own.map(({ facts, caused }) => [facts.seat, caused.length])).toEqual([
    ['2A', 1],
    ['2C', 1],
    ['3A', 0],
    ['3E', 0],
  ]);
  expect(other[0]).toMatchObject({ by: 'student', caused: [], nearby: [{ key: '2A' }] });

  await room.restart('kill');
  await room.pass(600);
  expect(room.wall.slide.content).toEqual(debrief);

  await room.press('next');
  expect(room.wall.slide.content.moment).toMatchObject({
    move: { node: 'n1', facts: { seat: '2A', silent: ['n3', 'n4', 'n5'] } },
    damage: { key: '2A' },
  });
  await room.cue({ kind: 'wall', clusters: [room.classroom.act.clusters[0].id] });
  expect(room.wall.slide.content.moment).toMatchObject({
    move: { node: 'n2', option: 'refuse' },
    damage: null,
  });

  await room.playTo('result');
  await room.press('back');
  await room.pass(300);
  const scores = (points) => points.map(({ ok, damage }) => [ok, damage]);
  const { panels } = room.wall.slide.content;
  const expected = [
    [
      [11, 0],
      [19, 4],
    ],
    [
      [11, 0],
      [19, 4],
    ],
    [
      [0, 0],
      [20, 5],
    ],
  ];
  expect(panels.map(({ clusters }) => scores(clusters))).toEqual(expected);
  expect(panels.map(({ bots }) => scores(bots))).toEqual(expected);
  expect(room.errors).toEqual([]);
});

test('a cluster does not wait for another one', async () => {
  const room = await openClass();
  await room.playTo('setup', 'scene');
  await room.cue({ kind: 'decision-limit', seconds: null });
  room.at('n2', 1).obeys = false;
  await room.press('next');
  await room.until(() => room.wall.slide.content.clusters[1].share === 1);
  expect(room.wall.slide.content.clusters[0].deciding).toEqual(['n2']);
  expect(room.teacher.notes.next.does).toBe('skip-cards');
  const { id } = room.at('n2', 1).turn.open;
  await room.press('skip-cards');
  await room.until(() => (room.at('n2', 1).turn.open?.id ?? id) !== id);
});

test('students who think for five seconds decide often, and everybody does', async () => {
  const { perMinute, fewestInRound, errors } = await playThinking(ID, 5, 5000, 1);
  expect(perMinute).toBeGreaterThanOrEqual(3);
  expect(fewestInRound).toBeGreaterThanOrEqual(3);
  expect(errors).toEqual([]);
});

test('unruly classes make moves, and finish the lesson', async () => {
  const file = BUILT_IN.find(({ id }) => id === ID);
  const seen = new Set<string>();
  for (const [seed, students] of [
    [1, 5],
    [2, 1],
    [3, 7],
    [4, 5],
  ]) {
    for (const event of await giveUnrulyLesson(seed, { file, students })) seen.add(event);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['decide', 'rejoin', 'time limit', 'kill', 'stall']));
});
