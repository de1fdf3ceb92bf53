import { expect, test } from 'vitest';
import { statusOf } from '#client/src/diagrams/canvas/marks.ts';
import { sideMarksOf } from '#client/src/diagrams/canvas/side-marks.ts';
import { revealedTotalsOf } from '#client/src/diagrams/canvas/stored-marks.ts';
import { chaptersOf, spansOf } from '#client/src/pages/replay/playback/chapters.ts';
import { Track } from '#client/src/pages/replay/playback/track.ts';
import { randomAt, randomBelow } from '#shared/base/random.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { promisedTwice } from '#shared/boards/canvas/strokes.ts';
import { readImported } from '#shared/recording/imported.ts';
import { Replay } from '#shared/recording/replay.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { ServedClass } from './served-class.ts';
import { CUT } from '../support/guided-run.ts';
import { sweepSeeds } from '../support/sweep.ts';

const SYSTEMS = ['etcd', 'last-write-wins', 'vector-clock'];

/** Each group's counts, as the wall computes them from a cluster. */
function countsIn(simulation, picture) {
  const pictures = panelsOf(simulation, picture, true);
  const twice = promisedTwice(
    pictures.strokes.filter((stroke) => statusOf({ ...stroke, waitedMs: 0 }) === 'yours'),
  );
  return pictures.panels.map((panel) => sideMarksOf(pictures, panel, twice, null).totals);
}

/** Two systems with two pictures each, so that rounds share a recording. Returns what the wall showed at each reveal. */
async function playClass(seed: number) {
  let draws = 0;
  const below = (count: number) => randomBelow(randomAt(seed, draws++), count);
  const painting = await PaintingClass.open(SYSTEMS[seed % 3], 5 + below(8), 5 + below(3));
  const { room } = painting;
  const reveals = [];

  async function playRound() {
    if (painting.round.phase !== 'predict') await painting.move('predict');
    await room.pass(3000 + below(3000));
    await painting.command(CUT);
    await room.pass(below(4000));
    await painting.tap(2000 + below(3000));
    await room.pass(below(9000));
    await painting.healAndReveal();
    const { picture } = painting.round;
    reveals.push({
      picture,
      headline: painting.headline.text,
      counts: countsIn(painting.simulation, picture),
    });
    await room.pass(1000);
  }

  for (const system of [null, SYSTEMS[(seed + 1) % 3]]) {
    if (system !== null) {
      await room.cue({
        kind: 'act',
        forms: [{ system, workload: 'canvas', nodes: 6, seed }],
        overflow: 'share',
      });
      await room.pass(500);
    }
    await playRound();
    await painting.move('clear');
    await playRound();
  }
  await painting.command({ kind: 'end' });
  await room.pass(2000);
  return { room, reveals };
}

test.each(sweepSeeds(12, 2))('the player shows at each reveal what the class saw (seed %i)', async (seed) => {
  const { room, reveals } = await playClass(seed);
  const served = await ServedClass.of(room);
  const chapters = chaptersOf({ story: await served.story(), own: null });
  const rounds = chapters.filter(({ chapter }) => chapter?.kind === 'round');
  expect(rounds).toHaveLength(reveals.length);

  for (const [index, { picture, headline, counts }] of reveals.entries()) {
    const chapter = rounds[index];
    const { heading, figure } = chapter.steps.find(({ key }) => key === 'result');
    expect(heading).toBe(headline);
    expect(revealedTotalsOf(figure.round).map(({ totals }) => totals)).toEqual(counts);

    // Inspect shows the recording in place of the stored result.
    const { recording } = readImported({
      text: room.medium.recordings.get(chapter.recording),
      invalidLine: null,
    });
    const replay = new Replay(recording);
    const sharing = chapters.filter((other) => other.recording === chapter.recording);
    const span = spansOf(sharing, recording.entries, replay.end)[sharing.indexOf(chapter)];
    const track = new Track(chapter, { ...span, entries: recording.entries, sceneEnds: [] });
    expect(countsIn(replay.seek(track.timeOf({ key: 'result' })), picture)).toEqual(counts);
  }
  expect(reveals.flatMap(({ counts }) => counts.flat())).not.toEqual([]);
});
