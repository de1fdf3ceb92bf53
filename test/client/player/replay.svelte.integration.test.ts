import { expect, onTestFinished, test, vi } from 'vitest';
import { plainChapter } from '#client/src/pages/replay/playback/chapters.ts';
import { Playback } from '#client/src/pages/replay/playback/playback.svelte.ts';
import { sourceOf } from '#client/src/pages/replay/playback/stored-recordings.svelte.ts';
import { openFile, openText } from '#client/src/pages/replay/run/open.ts';
import { problemText } from '#client/src/pages/replay/run/problem-text.ts';
import { ReplayRun } from '#client/src/pages/replay/run/replay-run.svelte.ts';
import { cutLayoutOf } from '#shared/analysis/network/cuts.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { CHAIN_START, encodeLine, type Line } from '#shared/recording/codec.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import type { Header } from '#shared/engine/header.ts';
import {
  Checkpointer,
  checkpointLine,
  entryLine,
  headerLine,
  type Recording,
} from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';

const HEADER: Header = {
  format: 'quorum-call',
  version: 1,
  engine: ENGINE_NUMBER,
  id: 'replayed',
  opened: null,
  system: 'etcd',
  knobs: {},
  workload: 'key-value',
  seed: 3,
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
  groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
  network: { delay: 10, jitter: 5 },
};

/** A class of 40 seconds: a write, a cut, a real disconnection, a heal. A checkpoint each 10 seconds. */
function record(): Recording {
  const commands: [at: number, command: Command][] = [
    [3000, { kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'colour', value: 'red' } }],
    [8000, { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false }],
    [9000, { kind: 'seat', node: 'n4', by: 'student' }],
    [12_000, { kind: 'presence', node: 'n4', is: 'away' }],
    [15_000, { kind: 'presence', node: 'n4', is: 'here' }],
    [25_000, { kind: 'heal', between: null }],
    [40_000, { kind: 'end' }],
  ];
  const entries = commands.map(([at, command], index): Entry => ({ seq: index + 1, at, command, ref: null }));
  const simulation = new Simulation(HEADER);
  const checkpointer = new Checkpointer(null);
  const recording: Recording = { header: HEADER, entries: [], checkpoints: [] };
  for (const entry of entries) {
    for (let at = 10_000 * (recording.checkpoints.length + 1); at < entry.at; at += 10_000) {
      simulation.advance(at);
      recording.checkpoints.push(checkpointer.take(simulation));
    }
    simulation.apply(entry);
    recording.entries.push(entry);
  }
  return recording;
}

/** Nobody changes it: replaying it is most of what these tests cost. */
const RECORDING = record();

function asText({ header, entries, checkpoints }: Recording): string {
  const lines: Line[] = [headerLine(header)];
  const rest = [...checkpoints];
  for (const entry of entries) {
    while (rest[0] !== undefined && rest[0].seq < entry.seq) lines.push(checkpointLine(rest.shift()!));
    lines.push(entryLine(entry));
  }
  let chain = CHAIN_START;
  return lines
    .map((line) => {
      const encoded = encodeLine(line, chain);
      chain = encoded.chain;
      return `${encoded.text}\n`;
    })
    .join('');
}

function digestAt(at: number): string {
  const simulation = new Simulation(HEADER);
  for (const entry of RECORDING.entries) if (entry.at <= at) simulation.apply(entry);
  if (at > simulation.now) simulation.advance(at);
  return simulation.digest();
}

/** A player on a recording, and a function that lets real time pass for it. */
function playerOf(recording: Recording) {
  const run = new ReplayRun(recording);
  const chapters = [plainChapter(recording.header.id, 'Run')];
  const playback = new Playback(() => chapters, sourceOf({ run, problem: null }), { step: '' });
  let now = 0;
  function pass(ms: number): void {
    for (const end = now + ms; now < end;) {
      playback.tick((now += 20), () => 0);
      playback.sync(false);
    }
  }
  pass(20);
  return { run, playback, pass };
}

function surveyed(recording: Recording): ReplayRun {
  const run = new ReplayRun(recording);
  run.startSurvey();
  while (run.surveyed < 1) run.workInBackground(() => false);
  return run;
}

test('Inspect lists the faults, the elections and the phones that were lost', () => {
  const { moments } = surveyed(RECORDING);
  expect(moments.map(({ sign }) => sign)).toEqual(expect.arrayContaining(['cut', 'heal', 'leader']));
  expect(moments.filter(({ node }) => node === 'n4').map(({ at }) => at)).toEqual(
    expect.arrayContaining([12_000, 15_000]),
  );
});

test('any moment shows the same, whichever way it was reached', () => {
  const run = new ReplayRun(RECORDING);
  for (const at of [24_999, 5000, 25_000, 0, 12_000, 12_500, 12_300]) {
    run.show(at);
    expect(run.view.simulation.digest(), `at ${at}`).toBe(digestAt(at));
  }
});

test('a hall seeks from its snapshots, and shows the same as a replay from the start', () => {
  const nodes = Array.from({ length: 101 }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.slice(0, 50), B: nodes.slice(50) };
  const header = { ...HEADER, system: 'last-write-wins', nodes, groups };
  const entries = RECORDING.entries.map((entry) => ({ ...entry, at: entry.at / 10 }));
  const recording = { header, entries, checkpoints: [] };
  const run = new ReplayRun(recording);
  run.workInBackground(() => false, { from: 0, until: run.end });

  const resume = vi.spyOn(Replay.prototype, 'resume');
  onTestFinished(() => resume.mockRestore());
  for (const at of [2600, 1000, 1200, 3999]) {
    run.show(at);
    expect(run.view.simulation.digest(), `at ${at}`).toBe(new Replay(recording).seek(at).digest());
  }
  // The third seek goes on from the second.
  expect(resume).toHaveBeenCalledTimes(3);
});

test('a seek within a partition reuses its layout, and one out of it does not', () => {
  const run = new ReplayRun(RECORDING);
  function shownAt(at: number) {
    run.show(at);
    const { world } = run.view.simulation;
    return { world, layout: cutLayoutOf(world) };
  }
  const [later, earlier, before] = [12_000, 11_000, 1000].map(shownAt);
  expect(earlier.world).not.toBe(later.world);
  expect(earlier.layout).toBe(later.layout);
  expect([later, before].map(({ layout }) => layout.zones.length)).toEqual([2, 1]);
});

test('a slow frame allows more work in the background, unless a drag of the slider made it slow', () => {
  const { run, playback } = playerOf(RECORDING);
  let spentMs = 0;
  vi.spyOn(run, 'workInBackground').mockImplementation((isOutOfTime) => {
    while (!isOutOfTime()) spentMs++;
  });
  function workInFrameAt(realNow: number): number {
    spentMs = 0;
    playback.tick(realNow, () => spentMs);
    return spentMs;
  }
  expect(workInFrameAt(220)).toBeGreaterThan(100);
  playback.scrubTo(5000);
  expect(workInFrameAt(420)).toBeLessThan(16);
});

test('a moment beyond either end is that end', () => {
  const { run, playback, pass } = playerOf(RECORDING);
  playback.seek(1e9);
  pass(20);
  expect(run.at).toBe(40_000);
  playback.seek(-5);
  pass(20);
  expect(run.at).toBe(0);
});

test('playing goes with real time and the chosen speed, skips idle time, and stops at the end', () => {
  const { run, playback, pass } = playerOf(RECORDING);
  function playFrom(at: number, speed: number, ms: number): void {
    playback.seek(at);
    playback.setSpeed(speed);
    playback.toggle();
    pass(ms);
  }
  playFrom(3000, 1, 2000);
  expect(run.reached).toBe(5000);
  playFrom(16_000, 0.5, 1000);
  expect(run.reached).toBe(16_500);
  playFrom(16_500, 1, 1000);
  expect(run.reached).toBeGreaterThan(24_000);
  playFrom(24_000, 10, 4000);
  expect([run.at, playback.isPlaying, playback.offset]).toEqual([40_000, false, playback.track.length]);
  playback.toggle();
  pass(20);
  expect(run.reached).toBeLessThan(3000);
});

test('a step goes to the next instant at which something happens', () => {
  const run = new ReplayRun(RECORDING);
  run.show(5000);
  const { events } = run.view.simulation.world.counts;
  expect(run.stepToEvent(5000)).toBeLessThan(5200);
  expect(run.view.simulation.world.counts.events).toBeGreaterThan(events);
});

test('what a node knows is its own replica and whom it heard from, never a cut', () => {
  const run = new ReplayRun(RECORDING);
  run.seeAs('n4');
  run.show(20_000);
  const { situation, knowledge } = run.view;
  expect(situation.sides).toHaveLength(2);
  expect(knowledge?.scene.links).toEqual([]);
  const heard = new Map(knowledge?.heard.map(({ node, ago }) => [node, ago]));
  expect(heard.get('n5')).toBeLessThan(5000);
  expect(heard.get('n1')).toBeNull();
  expect(knowledge?.view.data['colour']?.values).toEqual(['red']);
  run.seeAs(null);
  expect(run.view.knowledge).toBeNull();
});

test('the survey compares every digest: an honest recording passes, another one is told', () => {
  expect(surveyed(RECORDING).disagreement).toBeNull();
  const checkpoints = RECORDING.checkpoints.map((checkpoint, index) =>
    index === 1 ? { ...checkpoint, digest: '0123456789abcdef' } : checkpoint,
  );
  const run = surveyed({ ...RECORDING, checkpoints });
  expect(problemText({ run, problem: null })).toBe(
    'From 0:20.0 on, this replay differs from what was recorded.',
  );
});

test('an entry that cannot be carried out is where the replay stops, and it says so', () => {
  const restart = { seq: 4, at: 12_000, command: { kind: 'restart', node: 'n1' }, ref: null } as const;
  const entries = RECORDING.entries.map((entry) => (entry.seq === 4 ? restart : entry));
  const { run, playback, pass } = playerOf({ ...RECORDING, entries });
  playback.setSpeed(10);
  playback.toggle();
  pass(3000);
  expect([run.at, playback.isPlaying]).toEqual([12_000, false]);
  expect(run.disagreement).toMatchObject({ at: 12_000, seq: 4 });
  expect(run.disagreement?.message).toContain('the command was rejected');
  playback.seek(15_000);
  pass(20);
  expect(run.at).toBe(12_000);
});

test('a file is played as far as it is whole, and what is wrong is said in words', async () => {
  const text = asText(RECORDING);
  expect(problemText(await openText(text))).toBeNull();
  const torn = await openText(text.slice(0, -20));
  expect(torn.run?.recording.entries).toHaveLength(6);
  expect(problemText(torn)).toMatch(/It plays up to the damage, at 0:30.0. Its last line is incomplete/);
  const edited = await openText(text.replace('"heal"', '"hail"'));
  expect(problemText(edited)).toMatch(/It plays up to the damage, at 0:20.0. Line \d+: /);
});

test('a folder is refused in words, and a file that was saved again is played with a word about it', async () => {
  const folder = { name: 'recordings', size: 4096, arrayBuffer: () => Promise.reject(new Error('gone')) };
  const refused = await openFile(folder as unknown as File);
  expect([refused.run, problemText(refused)]).toEqual([
    null,
    'recordings cannot be read: it is a folder or no longer exists.',
  ]);
  const saved = await openFile(new File([asText(RECORDING).replaceAll('\n', '\r\n')], 'a.jsonl'));
  expect(saved).toMatchObject({ problem: null, repairs: [expect.stringContaining('line endings')] });
  expect(saved.run?.recording.entries).toHaveLength(7);
});

test('files that are no recordings are refused in words', async () => {
  for (const text of [
    '',
    'hello',
    '{}',
    '\u0000\u0001',
    '[1,2,3]\n',
    '{"line":"header"}\n',
    '['.repeat(5000),
  ]) {
    const opened = await openText(text);
    expect(opened.run, text.slice(0, 20)).toBeNull();
    expect(problemText(opened)).toContain('is not a recording');
  }
  const strange = encodeLine(headerLine({ ...HEADER, system: 'no-such-system' }), CHAIN_START).text;
  const opened = await openText(`${strange}\n`);
  expect([opened.run, problemText(opened)]).toEqual([null, expect.stringContaining('no-such-system')]);
});
