import { expect, test } from 'vitest';
import { skillsTaught } from '#client/src/features/practice/course-skills.ts';
import { progressOf } from '#server/classrooms/views/class-progress.ts';
import { PaintingClass } from '../canvas/painting-class.ts';

test.each([
  ['etcd', 'who-can-write'],
  ['last-write-wins', 'last-write'],
] as const)(
  'a class’s exam has the skills of its painting round on %s and of its cases',
  async (system, skill) => {
    const painting = await PaintingClass.inPartition(system);
    const { room } = painting;
    const suggested = () =>
      skillsTaught({ ...progressOf(room.classroom.stored), opened: null, isOver: false });
    expect(suggested()).toEqual([]);
    await painting.paintOnBothSides(1);
    await painting.healAndReveal();
    expect(suggested()).toEqual([skill]);
    expect(await room.cue({ kind: 'ask-case', skill: 'election', level: 1 })).toMatchObject({ ok: true });
    expect(suggested()).toEqual([skill, 'election']);
  },
);
