import { expect, test } from 'vitest';
import { recordedPicture } from '#client/src/diagrams/picture/recorded-picture.ts';
import { canvasNamer } from '#client/src/text/canvas-names.ts';
import { operationText, outcomeText } from '#client/src/text/operations.ts';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { NOTHING_PROMISED } from '#shared/analysis/targets.ts';
import { readRecording } from '#shared/recording/read.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { CUT } from '../support/guided-run.ts';

function recordingOf({ room }: PaintingClass) {
  return readRecording(room.medium.recordings.get(room.classroom.id)).recording;
}

test('the judge dates a violation by the earliest key, and its sentences get the class’s names', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  const [a, b] = [painting.on('A')[0], painting.on('B')[0]];
  // Cell 0 is the first to be painted, but the last to be promised twice.
  for (const [painter, cell] of [
    [a, 0],
    [a, 1],
    [b, 1],
    [b, 0],
  ]) {
    await painting.paint(painter, cell);
    await painting.room.pass(1000);
  }
  await painting.heal();
  const recording = recordingOf(painting);
  const { judgement, operations } = judgeScript(
    { ...recording, until: endOf(recording) },
    NOTHING_PROMISED,
    () => {},
  );
  const [linearizable] = judgement.verdicts;
  expect(linearizable.at).toBe(operations[2].returned);

  const story = canvasNamer(operations, a.person)(linearizable.story);
  expect(story).toMatch(new RegExp(`row 1 column 2 for ${operations[2].node}’s painter.*held it for you`));
  expect(story).not.toMatch(/pic\d|\bp\d/);
  expect([operationText(operations[0]), outcomeText(operations[0])]).toEqual([
    'paint row 1 column 1 for A',
    'OK, “yours”',
  ]);
});

test('between a cut and its first stroke, a recording shows the blank picture and not the warm-up', async () => {
  const painting = await PaintingClass.open('last-write-wins', 4, 5);
  await painting.move('remove-bots');
  await painting.move('clear');
  await painting.paintOnBothSides(1);
  const warmedUpAt = painting.simulation.now;
  await painting.room.pass(1000);
  await painting.command(CUT);
  const cutAt = painting.simulation.now;
  await painting.room.pass(1000);
  await painting.paintOnBothSides(2);
  const replay = new Replay(recordingOf(painting));
  const shownAt = (at: number) => recordedPicture(replay.seek(at), replay.recording.entries).picture.number;
  expect([shownAt(warmedUpAt), shownAt(cutAt)]).toEqual([1, 2]);
});
