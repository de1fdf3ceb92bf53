import { expect, test } from 'vitest';
import { dealInGroups } from '#server/classrooms/seating/dealing.ts';
import { headerOf, setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { studentNodesOf } from '#shared/round/class-size.ts';
import { OPENING_NODES, readyForm } from '#shared/round/ready-form.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { hubGroups } from '#shared/systems/common/hubs/layout.ts';
import { groupOf, PaintingClass } from './painting-class.ts';

const HUBS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const LIMITS = { cluster: 300, classroom: 1200 };
const [ETCD] = CANVAS_SETUPS;

test.each([
  [100, LIMITS, 100, undefined],
  [101, LIMITS, 126, 5],
  [500, LIMITS, 555, 5],
  [1000, LIMITS, 1005, 5],
  [2000, LIMITS, 1005, 5],
  [500, { cluster: 300, classroom: 300 }, 300, 5],
  [500, { cluster: 8, classroom: 8 }, 8, undefined],
])('%i students under the limits %j get %i nodes and %s hubs', (students, limits, nodes, hubs) => {
  for (const setup of CANVAS_SETUPS) {
    const { header } = setupFrom(readyForm(setup, students, limits), limits, 0);
    expect([header.nodes.length, header.knobs.hubs || undefined]).toEqual([nodes, hubs]);
  }
});

test('a request that names no hubs keeps full membership and its limit', () => {
  const form = { system: 'etcd', workload: 'canvas' };
  expect(studentNodesOf(setupFrom({ ...form, nodes: 300 }, LIMITS, 0).header)).toHaveLength(300);
  expect(() => setupFrom({ ...form, nodes: 301 }, LIMITS, 0)).toThrow('limit of 300');
});

test.each([
  [undefined, [2, 3]],
  [3, [1, 2, 2]],
])('with %s groups, the hubs are divided %j and every node is with its own', (groups, hubCounts) => {
  const { header } = setupFrom({ ...readyForm(ETCD, 120), groups }, LIMITS, 0);
  const members = Object.values(header.groups);
  expect(members.map((nodes) => nodes.filter((node) => HUBS.includes(node)).length)).toEqual(hubCounts);
  for (const attached of hubGroups(header.nodes, header.knobs))
    expect(members.find((nodes) => nodes.includes(attached[0]))).toEqual(expect.arrayContaining(attached));
});

test.each([
  [1000, 417, 1],
  [2000, 834, 3],
])('%i students keep their groups, with %i in A, and at most %i share a node', (students, inA, crowd) => {
  const header = headerOf(readyForm(ETCD, students), 1200, 0, { id: 'a', seed: 1 }, [inA, students - inA]);
  const nodesInA = new Set(header.groups.A);
  const table = { nodes: studentNodesOf(header), groupOf: (node) => (nodesInA.has(node) ? 'A' : 'B') };
  const guests = Array.from({ length: students }, (_, i) => {
    const node = `n${1 + (i % OPENING_NODES)}`;
    return { person: `p${i}`, cluster: 0, node, group: i < inA ? 'A' : 'B', isAway: false };
  });
  const nodeOf = new Map(dealInGroups(guests, [table], 1, false).map(({ person, node }) => [person, node]));
  const crowds = groupBy([...nodeOf.values()], (node) => node);
  expect([nodeOf.size, crowds.size]).toEqual([students, 1000]);
  expect(Math.max(...[...crowds.values()].map(({ length }) => length))).toBe(crowd);
  expect(guests.filter(({ person, group }) => table.groupOf(nodeOf.get(person)) !== group)).toEqual([]);
});

test('a class that outgrows 100 keeps its groups, and neither latecomers nor sharers sit at a hub', async () => {
  const painting = await PaintingClass.open('etcd', 101, OPENING_NODES);
  const { room } = painting;
  const places = () => room.students.map(({ person }) => room.classroom.stored.roster.placeOf(person).node);
  for (const [round, { id }] of CANVAS_SETUPS.slice(0, 2).entries()) {
    const before = room.students.map(groupOf);
    expect(await room.cue({ kind: 'ready-setup', setup: id })).toEqual({ ok: true });
    await room.pass(300);
    expect(room.students.map(groupOf)).toEqual(before);
    expect(painting.round.hasBots).toBe(false);
    for (let late = 0; late < 20; late++) await room.join();
    expect(new Set(places()).size).toBe(room.students.length);
    expect(room.classroom.act.full).toBe(true);
    if (round === 0) for (let late = 0; late < 3; late++) await room.join();
    await room.pass(300);
    expect(places().filter((node) => HUBS.includes(node))).toEqual([]);
  }
});

test('students take their groups from the live class into the next lesson', async () => {
  const { room } = await PaintingClass.open('etcd', 12);
  const before = room.students.map(groupOf);
  await room.give('01-who-may-write');
  expect(room.students[0].latest['activity'].activity.lesson.id).toBe('01-who-may-write');
  expect(room.students.map(groupOf)).toEqual(before);
});
