import { runOf } from '../../analysis/analysed-run.ts';
import type { AnalysedRun } from '../../analysis/judge.ts';
import { Observation } from '../../analysis/observation.ts';
import { assess } from '../../analysis/situation.ts';
import type { Simulation } from '../../engine/api.ts';
import { ClassCommand, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import { Run } from '../../recording/changed-run.ts';
import type { Recording } from '../../recording/recording.ts';
import { Replay } from '../../recording/replay.ts';
import { sampleTimes } from '../../recording/sample-times.ts';
import { changedHeader } from '../../recording/what-if.ts';
import { CATCH_UP_MAX_MS } from '../../round/network.ts';

/** What to play: `entries` on `simulation`, until `end`. The round's requests start at `from`. Virtual milliseconds. */
export type RoundScript = {
  readonly simulation: Simulation;
  readonly entries: readonly Entry[];
  readonly from: number;
  readonly end: number;
};

/** Long enough for an election, and for a request to time out. Virtual milliseconds. */
const LEAD_MS = 5000;
const PAUSE_MAX_MS = 15_000;

const CLASS_COMMANDS: ReadonlySet<string> = new Set(
  ClassCommand.options.map(({ entries }) => entries.kind.literal),
);

function isInCluster({ command }: Entry): boolean {
  return !CLASS_COMMANDS.has(command.kind);
}

/** The round as the class played it. It starts at its first fault, from a checkpoint, since nothing differs before. */
export function playedScript(recording: Recording, from: number, end: number): RoundScript {
  const { header, entries } = recording;
  const fault = entries.find(
    (entry) => entry.at >= from && isInCluster(entry) && entry.command.kind !== 'operate',
  );
  const start = fault?.at ?? end;
  const simulation = start === 0 ? createSimulation(header) : new Replay(recording).seek(start - 1, Infinity);
  return { simulation, entries: entries.slice(simulation.seq), from, end };
}

/** The act's requests and faults on a fresh cluster of another system, without the time in which the class talked. */
export function scriptOn(system: string, { header, entries }: Recording, from: number): RoundScript {
  const { stores: _, ...cluster } = header;
  let [now, before, start] = [LEAD_MS, Infinity, 0];
  const shortened = entries.filter(isInCluster).map((entry) => {
    now += Math.min(PAUSE_MAX_MS, Math.max(0, entry.at - before));
    before = entry.at;
    if (entry.at < from) start = now + 1;
    return { ...entry, at: now };
  });
  const simulation = createSimulation(changedHeader(cluster, { system, knobs: {} }));
  return { simulation, entries: shortened, from: start, end: now + CATCH_UP_MAX_MS };
}

/** Plays a script, and beside it a control that has everything but the round's cuts. */
export function playWithControl(script: RoundScript): { actual: AnalysedRun; control: AnalysedRun } {
  const { simulation, entries, from, end } = script;
  const actual = new Run(simulation, []);
  // Earlier faults have the same ID in both runs.
  for (const { id } of simulation.world.faults) actual.made.set(id, -id);
  const control = new Run(createSimulation(simulation.header, simulation.save()), [], actual);
  const watched = [actual, control].map((run) => ({ run, observation: new Observation() }));
  const isCut = ({ at, seq }: Entry): boolean =>
    at >= from &&
    simulation.world.faults.some(({ id, kind }) => kind !== 'link' && actual.made.get(id) === seq);
  const start = simulation.now;
  let next = 0;
  for (const { run } of watched) run.stopWatching();
  for (const at of sampleTimes(entries, end).filter((time) => time >= start)) {
    for (let entry = entries[next]; entry !== undefined && entry.at <= at; entry = entries[++next]) {
      for (const { run } of watched) run.simulation.advance(entry.at);
      actual.take(entry);
      if (!isCut(entry)) control.take(entry);
    }
    for (const { run, observation } of watched) {
      run.simulation.advance(at);
      if (at >= from) observation.look(at, assess(run.simulation));
    }
  }
  const [played, spared] = watched.map(({ observation }) => observation.intervals);
  return { actual: runOf(simulation, played ?? []), control: runOf(control.simulation, spared ?? []) };
}
