import { failInvariant } from '#shared/base/assert.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { isClassCommand, type Command, type Entry } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { withSupportedOptions } from '#shared/engine/supported-options.ts';
import { readRecording } from '#shared/recording/read.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { commandIn, isLeftOutOf, repairsFor, type Control } from './controls.ts';

/* All times are virtual milliseconds. */

export type Step = Pick<Entry, 'at' | 'command' | 'ref'>;

/** What to play: `steps` on `simulation`, until `end`. Playing uses the simulation up. */
export type RoundScript = {
  readonly simulation: Simulation;
  readonly steps: readonly Step[];
  readonly end: number;
};

/** A round in a recording's text: its requests were sent from `from` on, and it lasted until this entry and time. */
export type RecordedRound = {
  readonly text: string;
  readonly from: number;
  readonly until: { readonly seq: number; readonly now: number };
};

/** Long enough for an election. */
const LEAD_MS = 5000;
/** Long enough for a request to time out. A longer silence is left out of a condensed script. */
export const PAUSE_MAX_MS = 12_000;

export function isRequest({ command }: Step): boolean {
  return command.kind === 'operate';
}

/** The recording up to the end of a round. Null if it cannot be read that far. */
export function recordingOf({ text, until }: RecordedRound): Recording | null {
  return recordingUntil(readRecording(text).recording, until);
}

/** Null if it does not reach that far. */
export function recordingUntil(recording: Recording | null, until: RecordedRound['until']): Recording | null {
  if (recording === null || recording.entries.length < until.seq) return null;
  return {
    header: recording.header,
    entries: recording.entries.slice(0, until.seq),
    checkpoints: recording.checkpoints.filter(({ seq, at }) => seq <= until.seq && at <= until.now),
  };
}

/**
 * A round as the class played it. It starts from a checkpoint at its first fault, since no control differs before.
 * `widest`: of the controls that will be played, the one that leaves out most.
 */
export function playedScript(
  recording: Recording,
  from: number,
  end: number,
  widest: Control = 'no-faults',
): RoundScript {
  const { header, entries } = recording;
  const replay = new Replay(recording);
  const before = (at: number): Simulation =>
    at <= 0 ? createSimulation(header) : replay.seek(at - 1, Infinity);
  const firstAt = (isWanted: (entry: Entry) => boolean): number =>
    Math.min(end, entries.find((entry) => entry.at >= from && isWanted(entry))?.at ?? end);
  const faultAt = firstAt(({ command }) => isLeftOutOf(widest, command));
  const requestAt = firstAt(isRequest);
  const hasEarlierFault = repairsFor(widest, before(Math.min(faultAt, requestAt))).length > 0;
  // A control has to end a fault from before the round in time for the first request.
  const simulation = before(hasEarlierFault ? Math.min(faultAt, requestAt - LEAD_MS) : faultAt);
  const steps = entries.slice(simulation.seq).filter(({ command }) => !isClassCommand(command));
  return { simulation, steps, end };
}

/**
 * Steps for a fresh cluster. Their order and timing are kept, but not the time in which the class only talked: earlier
 * faults come just before the first request.
 */
export function condense<T extends Step>(steps: readonly T[]): T[] {
  let [previous, now] = [(steps.find(isRequest)?.at ?? 0) - LEAD_MS, LEAD_MS];
  return steps.map((step) => {
    now += Math.min(PAUSE_MAX_MS, Math.max(0, step.at - previous));
    previous = Math.max(previous, step.at);
    return { ...step, at: now };
  });
}

/** The same script on a copy of its simulation. */
export function copyOf(script: RoundScript): RoundScript {
  return { ...script, simulation: createSimulation(script.simulation.header, script.simulation.save()) };
}

type Player = {
  /** Null plays every fault. */
  readonly control: Control | null;
  /** For a board whose requests depend on earlier answers: the one to send instead of the step's, if any. */
  readonly requestFor?: (step: Step) => Command | null;
  /** Called at each of `times`, after the steps of that moment. */
  readonly sampling?: { readonly times: readonly number[]; readonly sample: () => void };
};

/** The one player of every board's replays. */
export function playScript({ simulation, steps, end }: RoundScript, player: Player): Simulation {
  const { control, requestFor, sampling } = player;
  const [anyNode = ''] = simulation.world.nodes;
  if (control !== null)
    for (const repair of repairsFor(control, simulation)) applyIfValid(simulation, repair);
  const commandOf = (step: Step): Command | null => {
    if (requestFor !== undefined && isRequest(step)) return requestFor(step);
    return control === null ? step.command : commandIn(control, step.command, anyNode);
  };
  let next = 0;
  const playTo = (until: number): void => {
    for (let step = steps[next]; step !== undefined && step.at <= until; step = steps[++next]) {
      simulation.advance(step.at);
      const command = commandOf(step);
      if (command !== null) applyIfValid(simulation, withSupportedOptions(simulation, command));
    }
    simulation.advance(until);
  };
  for (const at of sampling?.times.filter((time) => time >= simulation.now && time <= end) ?? []) {
    playTo(at);
    sampling?.sample();
  }
  playTo(end);
  return simulation;
}

/** Every `everyMs` of a script, and each moment at which something other than a request happens. */
export function timesIn({ simulation, steps, end }: RoundScript, everyMs: number): number[] {
  const times = new Set([end, ...steps.filter((step) => !isRequest(step)).map(({ at }) => at)]);
  for (let at = simulation.now; at < end; at += everyMs) times.add(at);
  return [...times].sort((a, b) => a - b);
}

/** A restart means nothing to a node that never crashed, nor a fault that names the leader to a system without one. */
export function applyIfValid(simulation: Simulation, command: Command): void {
  if (simulation.refuse(command) === null)
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
}

/** A played script that ends `tailMs` after the round's last request. Throws if the recording cannot be read. */
export function requestsScript(
  round: RecordedRound & { readonly control?: Control },
  tailMs: number,
): RoundScript {
  const recording = recordingOf(round) ?? failInvariant('a round’s recording can be read');
  const lastAt = Math.max(round.from, recording.entries.findLast(isRequest)?.at ?? 0);
  // No repair brings a wiped disk back, so a control without crashes has to begin before the first wipe.
  const undoesCrashes = round.control !== undefined && round.control !== 'no-cuts';
  const wipe = recording.entries.find(({ command }) => command.kind === 'crash' && command.disk === 'lost');
  const from = undoesCrashes ? Math.min(round.from, wipe?.at ?? Infinity) : round.from;
  return playedScript(recording, from, lastAt + tailMs);
}
