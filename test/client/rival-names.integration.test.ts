import { expect, test } from 'vitest';
import { shortName } from '#client/src/pages/student/canvas/short-name.ts';
import { PaintingClass, viewOf } from '../canvas/painting-class.ts';
import { HEAL } from '../support/guided-run.ts';
import { UnrulyRound } from './unruly-round.ts';

test.each(['last-write-wins', 'vector-clock'])(
  'on %s, only the painters of one cell learn each other’s names, after the heal and unless they are hidden',
  async (system) => {
    const painting = await PaintingClass.inPartition(system);
    const { room } = painting;
    const [a, b] = await painting.paintOnBothSides(8);
    const bystander = painting.on('B')[1];
    await painting.paint(bystander, 9);
    const nameOf = (student): string => student.latest['class'].name;
    const told = () => [a, b, bystander].map((student) => viewOf(student).rivalNames);
    await room.pass(2000);
    expect(told()).toEqual([undefined, undefined, undefined]);

    await painting.command(HEAL);
    await room.pass(1000);
    expect(told()).toEqual([{ [b.person]: nameOf(b) }, { [a.person]: nameOf(a) }, undefined]);
    const [nodeOfA, nodeOfB] = painting.strokes.map(({ node }) => node);
    for (const [hide, show] of [
      ['hide-names', 'show-names'],
      ['hide', 'show'],
    ]) {
      await painting.move(hide);
      expect(told()).toEqual([{ [b.person]: nodeOfB }, { [a.person]: nodeOfA }, undefined]);
      expect(JSON.stringify(a.latest)).not.toContain(nameOf(b));
      await painting.move(show);
    }
    expect([...room.medium.recordings.values()].join()).not.toContain(nameOf(a));
  },
);

test.each([
  ['quorum-loss', false],
  ['split-brain', true],
] as const)('before the cut in %s, the console offers to hide the names: %s', async (id, isOffered) => {
  const round = await UnrulyRound.open(id, 3);
  while (round.classroom.phase !== 'predict') await round.press();
  const hide = round.activity.buttons.moves.find(({ label }) => label === 'Hide rivals’ names');
  void hide?.press();
  await round.room.pass(1000);
  expect(round.classroom.canvas.areNamesHidden === true).toBe(isOffered);
});

test.each([
  ['Priya Nair', 'Priya Nair'],
  ['Chloé Wolfeschlegelsteinhausen', 'Chloé'],
  ['Wolfeschlegelsteinhausen', 'Wolfeschle…'],
])('on a button, %s is %s', (name, short) => {
  expect(shortName(name)).toBe(short);
});
