import { expect, test } from 'vitest';
import { boxOffice as words } from '#shared/lessons/english/31-box-office.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { sweepUntil } from '../support/sweep.ts';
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
    kind: 'round',
    caption: words.slides['round-1'].caption,
    isPlaying: false,
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clusters: [1, 2].map(() => ({ share: 1, deciding: [] })),
  });
  expect(n1.latest['moves'].rounds).toEqual([]);
  expect(JSON.stringify(n1.latest)).not.toMatch(/partition|"cut"/i);

  await room.press('next');
  await room.pass(300);
  const debrief = room.wall.slide.content;
  expect(debrief).toMatchObject({ cluster: { shown: 2 }, total: { ok: 34, fail: 6, damage: 3 } });
  expect(debrief.report.score).toEqual({ ok: 20, fail: 0, damage: 3, points: 37 });
  expect(debrief.report.scene.links).toMatchObject([{ cut: 'both' }]);
  expect(
    debrief.report.damage.map(({ key, move }) => `${key} ${move.node} ${move.option}`).toSorted(),
  ).toEqual(['2A n1 sell', '2F n2 sell', '3C n1 sell']);
  expect(JSON.stringify(room.wall.slide)).not.toContain('Student');
  const [own, other] = [n1, n3].map(({ latest }) => latest['moves'].rounds[0].moves);
  expect(own.map(({ facts, caused }) => [facts.seat, caused.length])).toEqual([
    ['2A', 1],
    ['1C', 0],
    ['3A', 0],
    ['3C', 1],
  ]);
  expect(other[0]).toMatchObject({ by: 'student', caused: [], nearby: [{ key: '2A' }] });
  expect(room.at('n1', 1).latest['moves'].rounds[0].team.score).toEqual({
    ok: 14,
    fail: 6,
    damage: 0,
    points: 28,
  });

  await room.restart('kill');
  await room.pass(600);
  expect(room.wall.slide.content).toEqual(debrief);

  await room.press('next');
  const doubles = room.wall.slide.content.seats.filter(({ tickets }) => tickets.length > 1);
  expect(doubles.map(({ seat }) => seat)).toEqual(['2A', '2F', '3C']);
  await room.press('next');
  expect(room.wall.slide.content.moment).toMatchObject({
    move: { node: 'n1', facts: { seat: '2A', silent: ['n3', 'n4', 'n5'] } },
    damage: { key: '2A' },
  });
  await room.cue({ kind: 'wall', clusters: [room.classroom.act.clusters[0].id] });
  expect(room.wall.slide.content.moment).toMatchObject({
    move: { node: 'n1', option: 'refuse', facts: { seat: '3A' } },
    damage: null,
  });

  await room.playTo('setup', 'question');
  await room.vote(n1, 1);
  await room.playTo('fix', 'plot');
  await room.pass(300);
  const scores = (points) => points.map(({ ok, damage }) => `${ok}/${damage}`).join(' ');
  const { panels } = room.wall.slide.content;
  const expected = ['14/0 20/3', '12/0 20/5', '0/0 20/5'];
  expect(panels.map(({ clusters }) => scores(clusters))).toEqual(expected);
  expect(panels.map(({ bots }) => scores(bots.slice(0, 2)))).toEqual(expected);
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
  await room.press('skip-cards');
  await room.until(() => room.at('n2', 1).turn.open?.facts.waits === 1);
});

test('students serve their whole queue while a teammate thinks, and a miss costs only one customer', async () => {
  const room = await VirtualClass.open(ID, 5);
  await room.playTo('setup', 'scene');
  const [quick, slow] = [room.at('n3'), room.at('n4')];
  slow.obeys = false;
  await room.press('next');
  await room.pass(5000);
  expect(room.reload(quick).turn.made.map(({ facts }) => facts.seat)).toEqual(['3E', '3B', '1E', '2A']);
  expect(slow.turn).toMatchObject({ queued: 3, open: { facts: { seat: '2C' } } });
  await room.pass(15_000);
  expect(slow.turn).toMatchObject({ queued: 2, open: { facts: { seat: '2E' } } });
  for (let i = 0; i < 3; i++) await room.settle(slow.decide('refuse'));
  await room.pass(500);
  const served = slow.turn.made.filter(({ kind }) => kind === 'serve').toReversed();
  expect(served.map(({ option, by }) => `${option} by ${by}`)).toEqual([
    'sell by rule',
    ...Array(3).fill('refuse by student'),
  ]);
});

test.each([
  ['agree on the later sale at the third attempt', 3, 3, 'Cleo'],
  ['never agree', Infinity, 5, 'Ada'],
])('the heal is retried for students who %s', async (_, agreesAt, attempts, owner) => {
  const room = await VirtualClass.open(ID, 5);
  let latest = 0;
  for (const student of room.students) {
    student.prefers = ({ kind, facts }) => {
      if (kind !== 'merge') return unlessObjected({ kind, facts });
      latest = facts.retry?.attempt ?? 1;
      return latest >= agreesAt && facts.theirs.by > facts.mine.by ? 'theirs' : 'mine';
    };
  }
  await room.playTo('setup', 'moment');
  await room.playTo('setup', 'scene');
  const { world } = room.classroom.act.first.cluster.sequencer.simulation;
  expect(world.nodes.flatMap((node) => world.view(node).data['2A'].values)).toEqual(Array(5).fill(owner));
  expect(latest).toBe(attempts);
});

test('teams are evened out, and each is bound by the rule that it voted for, across a restart', async () => {
  const room = await VirtualClass.open(ID, 11);
  await room.playTo('setup', 'question');
  const teams = [1, 2, 3].map((team) =>
    room.students.filter(({ latest }) => latest['part'].cluster === team),
  );
  expect(teams.map(({ length }) => length)).toEqual([4, 4, 3]);
  for (const [team, votes] of [[2, 1, 1], [2], []].entries()) {
    for (const [i, choice] of votes.entries()) await room.vote(teams[team][i], choice);
  }
  await room.press('next');
  await room.restart('kill');
  await room.playTo('setup', 'round');
  expect(await room.settle(teams[2][0].send('answer', { question: 1, choice: 1 }))).toMatchObject({
    ok: false,
  });
  expect(room.wall.slide.content.clusters.map(({ choice }) => choice)).toEqual(
    ['unopposed', 'unanimous', 'majority'].map((rule) => words.slides.rule.options[rule]),
  );
  await room.press('next');
  await room.until(() => room.students.every(({ latest }) => latest['moves'].rounds.length === 2));
  const galas = teams.map(([{ latest }]) => latest['moves'].rounds[1]);
  expect(galas.map(({ team }) => team.score.points)).toEqual([-60, 0, 24]);
  expect(galas[1].moves[0]).toMatchObject({ options: ['refuse'], facts: { policy: 'unanimous' } });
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
  const expected = ['decide', 'rejoin', 'time limit', 'kill', 'stall'];
  const sizes = [5, 1, 7, 5];
  for (const seed of sweepUntil(sizes.length, () => expected.every((event) => seen.has(event)))) {
    const students = sizes[seed - 1];
    for (const event of await giveUnrulyLesson(seed, { file, students })) seen.add(event);
  }
  expect([...seen]).toEqual(expect.arrayContaining(expected));
});
