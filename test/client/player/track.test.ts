import { describe, expect, test } from 'vitest';
import { ActiveTime } from '#client/src/pages/replay/playback/active-time.ts';
import { plainChapter } from '#client/src/pages/replay/playback/chapters.ts';
import { Track } from '#client/src/pages/replay/playback/track.ts';
import { CUT, HEAL, request } from '../../support/guided-run.ts';

const WRITE = request('n1', 'write', 'colour', 'red');
const entriesOf = (...commands) =>
  commands.map(([at, command], i) => ({ seq: i + 1, at, ref: null, command }));

describe('active time', () => {
  test('idle stretches take no room on the timeline, and playing skips them', () => {
    const entries = entriesOf([10_000, WRITE], [12_000, WRITE], [60_000, WRITE]);
    const time = new ActiveTime({ from: 0, until: 600_000 }, entries, []);
    expect(time.length).toBe(10_000);
    expect([0, 15_000, 40_000, 60_000, 600_000].map((at) => time.positionOf(at))).toEqual([
      0, 6000, 6000, 7000, 10_000,
    ]);
    expect([0, 7000, 10_000].map((position) => time.timeAt(position))).toEqual([9000, 60_000, 63_000]);
    expect([0, 11_000, 15_000, 63_000].map((at) => time.next(at))).toEqual([9000, 11_000, 59_000, Infinity]);
  });

  test('a run without events keeps all its time', () => {
    expect(new ActiveTime({ from: 0, until: 5000 }, [], []).timeAt(1234)).toBe(1234);
  });
});

describe('a chapter’s track', () => {
  const entries = entriesOf([50_000, CUT], [52_000, WRITE], [55_000, WRITE], [56_000, WRITE], [70_000, HEAL]);
  const footage = { from: 0, until: 90_000, entries, sceneEnds: [] };
  const step = (key, entrance, figure?) => ({ key, entrance, figure, heading: key, notes: [] });
  const round = {
    ...plainChapter('run', 'Round'),
    scope: { board: 'plain', revealedAt: 85_000 },
    steps: [step('predict', 'question'), step('cut', 'cut', { kind: 'cut' }), step('result', 'result')],
  };

  function stopsOf(track) {
    const stops = [];
    for (let place = track.opening; place !== null; place = track.stopAfter(place)) stops.push(place);
    return stops;
  }

  test('a recording alone opens at its first fault, and stops before the heal and at the end', () => {
    const track = new Track(plainChapter('run', 'Run'), footage);
    expect(stopsOf(track)).toEqual([{ at: 50_000 }, { at: 69_999 }, { at: 90_000 }]);
    expect(track.beginning).toEqual({ at: 49_000 });
    expect(track.middleOfOutage).toBe(55_000);
  });

  test.each([footage, null])('a clicker visits every step, forwards and backwards (%#)', (given) => {
    const track = new Track(round, given);
    const stops = stopsOf(track);
    expect(stops.map(({ key }) => key)).toEqual(['predict', 'cut', 'result']);
    expect(stops.map((stop) => track.stopBefore(stop))).toEqual([null, ...stops.slice(0, -1)]);
  });

  test('a chapter on crashes opens at its one step, before and after its recording arrives', () => {
    const crashes = { ...plainChapter('run', 'Crashes'), steps: [step('drop-out', 'dropOut')] };
    const recorded = { ...footage, entries: entriesOf([50_000, { kind: 'crash', node: 'n1' }]) };
    for (const given of [null, recorded])
      expect(stopsOf(new Track(crashes, given))).toEqual([{ key: 'drop-out' }]);
    expect(new Track(crashes, recorded).beginning).toEqual({ at: 49_000 });
  });

  test('the clock agrees with the slider wherever it is dragged', () => {
    const track = new Track(round, footage);
    for (let offset = 0; offset <= track.length; offset += 137) {
      const { place, heldMs } = track.placeAt(offset);
      expect(track.offsetOf(place) + heldMs).toBe(offset);
    }
    expect(track.timeOf({ key: 'result' })).toBe(85_000);
  });

  test('a partition that is healed and cut again at one instant is two outages', () => {
    const again = entriesOf([3000, CUT], [3000, HEAL], [3000, CUT]);
    expect(new Track(round, { ...footage, entries: again }).outages).toHaveLength(2);
  });
});
