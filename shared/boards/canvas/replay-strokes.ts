import { assess } from '../../analysis/situation.ts';
import type { Simulation } from '../../engine/api.ts';
import { ClassCommand, type Command, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Header } from '../../engine/header.ts';
import type { StrokeOutcome, SystemRun } from './comparison.ts';
import { authorOf, cellOf, type Picture } from './picture.ts';
import { catchUpOf, lostStrokes, resultOf, type JudgedStroke } from './results.ts';
import { hasError, isDelayed, promisedTwice } from './strokes.ts';

export type TimedCommand = Pick<Entry, 'at' | 'command'>;

/** Long enough for an election, and for every stroke to time out. Virtual milliseconds. */
const LEAD_MS = 5000;
const TAIL_MS = 12_000;
const CHECK_EVERY_MS = 2000;

const CLASS_COMMANDS: ReadonlySet<string> = new Set(
  ClassCommand.options.map(({ entries }) => entries.kind.literal),
);

export function isClassCommand({ kind }: Command): boolean {
  return CLASS_COMMANDS.has(kind);
}

export function isStroke({ command }: TimedCommand): boolean {
  return command.kind === 'operate';
}

/**
 * A picture's strokes and the faults around them, for a fresh cluster. Their timing is kept, but not the time in which
 * the class only talked: earlier faults come just before the first stroke, and the heal soon after the last.
 */
export function stepsOf(entries: readonly Entry[], picture: Picture): TimedCommand[] {
  const relevant = entries.filter(({ command }) =>
    command.kind === 'operate'
      ? command.operation.kind === 'reserve' && cellOf(command.operation.key, picture) !== null
      : !isClassCommand(command),
  );
  const start = (relevant.find(isStroke)?.at ?? 0) - LEAD_MS;
  const end = (relevant.findLast(isStroke)?.at ?? 0) + TAIL_MS;
  const heal: TimedCommand = { at: end, command: { kind: 'heal', between: null } };
  return [...relevant.filter(({ at }) => at < end), heal].map(({ at, command }) => ({
    at: LEAD_MS + Math.max(0, at - start),
    command,
  }));
}

export type StrokeReplay = {
  readonly header: Header;
  readonly system: string;
  readonly picture: Picture;
  readonly steps: readonly TimedCommand[];
};

export type ReplayedStroke = {
  readonly painter: string;
  readonly cell: number;
  readonly outcome: StrokeOutcome;
};

/** Plays the steps on the same nodes and hubs with another system in its default settings, until the copies agree. */
export function replayStrokes({ header, system, picture, steps }: StrokeReplay): {
  run: SystemRun;
  strokes: ReplayedStroke[];
} {
  const { stores: _stores, spares: _spares, ...cluster } = header;
  const { hubs = 0, minorityNodes = 0 } = header.knobs;
  const simulation = createSimulation({
    ...cluster,
    system,
    knobs: hubs === 0 ? {} : { hubs, minorityNodes },
  });
  for (const { at, command } of steps) {
    simulation.advance(at);
    applyIfValid(simulation, command);
  }
  for (const node of header.nodes) {
    const { up, paused } = simulation.world.node(node);
    if (!up || paused) applyIfValid(simulation, { kind: up ? 'resume' : 'restart', node });
  }
  do simulation.advance(simulation.now + CHECK_EVERY_MS);
  while (catchUpOf(simulation, assess(simulation), picture).state === 'running');

  const result = resultOf(simulation, picture);
  const { cells, strokes, conflicts } = result;
  const [lost, errors] = [lostStrokes(result), strokes.filter(hasError)];
  const run = {
    system,
    costs: {
      errors: errors.length,
      delayed: strokes.filter((stroke) => isDelayed(stroke, simulation.now)).length,
      promisedTwice: promisedTwice(strokes).size,
      lost: lost.length,
      conflicts: conflicts.length,
    },
    colours: cells.map((versions) => versions.map((value) => authorOf(value).group)),
    lostCells: lost.map(({ cell, group }) => ({ cell, group })),
    errorCells: errors.filter(({ fate }) => fate !== 'kept').map(({ cell, group }) => ({ cell, group })),
  };
  const replayed = strokes.map((stroke) => ({
    painter: stroke.painter,
    cell: stroke.cell,
    outcome: outcomeOf(stroke, simulation.now),
  }));
  return { run, strokes: replayed };
}

/** The worst that happened to a stroke. */
function outcomeOf(stroke: JudgedStroke, now: number): StrokeOutcome {
  const { answer, fate } = stroke;
  if (hasError(stroke)) return fate === 'kept' ? 'late' : 'error';
  if (fate === 'lost' || fate === 'conflicting') return fate;
  if (isDelayed(stroke, now)) return 'waited';
  if (answer === 'taken') return 'taken';
  return fate === 'kept' ? 'kept' : 'unclear';
}

/** A fault that names the leader, for example, means nothing to a system without one. */
export function applyIfValid(simulation: Simulation, command: Command): void {
  if (simulation.refuse(command) === null)
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
}
