import { expect, test } from 'vitest';
import { chaptersOf } from '#client/src/pages/replay/playback/chapters.ts';
import { momentsOf } from '#client/src/pages/replay/playback/moments.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { ServedClass } from './served-class.ts';

test('in the player, the painting of a round that is still in its cut has a stop', async () => {
  const painting = await PaintingClass.inPartition('etcd');
  await painting.paintOnBothSides(1, 2);
  await painting.room.pass(8000);
  const [chapter] = chaptersOf(await (await ServedClass.of(painting.room)).read());
  const lines = painting.room.medium.recordings.get(chapter.recording).trim().split('\n');
  const entries = lines.map((line) => JSON.parse(line)).filter(({ line }) => line === 'entry');
  const lastStroke = entries.findLast(({ command }) => command.kind === 'operate');

  const moments = momentsOf(chapter, { from: 0, until: painting.simulation.now, entries, sceneEnds: [] });
  expect(moments.findLast(({ isStop }) => isStop).at).toBeGreaterThan(lastStroke.at);
});

test('a question that the teacher asks after a round comes after its merge', async () => {
  const painting = await PaintingClass.inPartition('vector-clock');
  const { room } = painting;
  await painting.paintOnBothSides(1);
  await painting.healAndReveal();
  await painting.move('merge');
  await painting.move('auto-merge');
  await room.until(() => painting.round.cellMerge.boards[0].cellsLeft === 0);
  const question = { text: 'Was that fair?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  await room.cue({ kind: 'ask', question, key: 1, interrupts: true });
  await painting.vote();
  await room.cue({ kind: 'reveal' });
  await room.pass(1000);

  const { sections } = await (await ServedClass.of(room)).read();
  const steps = sections[0].steps.map(({ key, questions = [] }) => [
    key,
    ...questions.map(({ text }) => text),
  ]);
  expect(steps).toEqual([['cut'], ['result'], ['answer'], ['merge'], ['questions', 'Was that fair?']]);
});
