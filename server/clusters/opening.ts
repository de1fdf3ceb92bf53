import { Checkpointer, entryLine, headerLine, type Recording } from '../../shared/recording/recording.ts';
import { CHAIN_START, encodeLine, type Line } from '../../shared/recording/codec.ts';
import { patch } from '../../shared/base/delta.ts';
import type { Command, Entry } from '../../shared/engine/command.ts';
import type { Simulation, State } from '../../shared/engine/api.ts';
import { engineOf, createSimulation } from '../../shared/engine/engines.ts';
import { HeaderError, type Header } from '../../shared/engine/header.ts';
import { Replay } from '../../shared/recording/replay.ts';
import type { NodeId } from '../../shared/sim/operation.ts';
import type { ResumeError } from '../../shared/wire/resume-error.ts';
import type { OpenedRecording, Pause, RecordingLog, Store } from '../stores/store.ts';
import { noteHeard, type HeardTable } from './seats/feeds.ts';
import { SnapshotError, type RestartSnapshot } from './recording/restart-snapshot.ts';
import { noteStopped } from './seats/presence.ts';
import { RequestIds } from './recording/request-ids.ts';

/** A recording with everything that is needed to go on with it. */
export type Opened = {
  readonly simulation: Simulation;
  readonly log: RecordingLog;
  readonly chain: string;
  readonly checkpointer: Checkpointer;
  readonly lastCheckpoint: number;
  readonly requestIds: RequestIds;
  readonly heard: HeardTable;
  readonly stopped: Map<NodeId, 'pause' | 'crash'>;
  /** Where in the recording, in bytes, its bookmark is; null where there was none to begin from. */
  readonly snapshotOffset: number | null;
  /** The first checkpoint that does not agree with the entries; they decide. Null when all agree. */
  readonly wrongCheckpoint: { readonly seq: number; readonly at: number } | null;
};

/** Why a recording cannot be gone on with. It stays as it is, to be looked at. */
export class CannotOpen extends Error {
  override readonly name = 'CannotOpen';
  readonly resumeError: ResumeError;

  constructor(resumeError: ResumeError, message: string) {
    super(message);
    this.resumeError = resumeError;
  }
}

/**
 * Folded again at least, virtual milliseconds, although a later checkpoint is there: who heard from whom
 * is in no checkpoint, and a checkpoint passed on the way proves that this program still folds the same.
 */
const REPLAYED_AGAIN = 120_000;

/** Folded between two pauses, virtual milliseconds. */
const STRIDE = 10;

const VERSION: ResumeError = { kind: 'version' };

/** Begins a recording, with commands that hold from its first moment. Throws StoreError. */
export async function createRecording(
  store: Store,
  header: Header,
  commands: readonly Command[] = [],
): Promise<Opened> {
  const simulation = createSimulation(header);
  const checkpointer = new Checkpointer(simulation.save());
  const lines: string[] = [];
  let chain = CHAIN_START;
  const write = (line: Line) => {
    const encoded = encodeLine(line, chain);
    chain = encoded.chain;
    lines.push(encoded.text);
  };
  write(headerLine(header));
  commands.forEach((command, i) => {
    const entry: Entry = { seq: i + 1, at: 0, command, ref: null };
    simulation.apply(entry);
    write(entryLine(entry));
  });
  const log = await store.create(header.id, lines);
  return {
    simulation,
    log,
    chain,
    checkpointer,
    lastCheckpoint: 0,
    requestIds: new RequestIds(),
    heard: new Map(),
    stopped: new Map(),
    snapshotOffset: 0,
    wrongCheckpoint: null,
  };
}

/**
 * Goes on with a recording: folds it to the last moment that anybody may have seen. `name`: its own. `bookmark`: what it was read from,
 * when that is not its beginning. Throws CannotOpen, and SnapshotError when the recording says another thing.
 */
export async function continueRecording(
  found: OpenedRecording,
  name: string,
  snapshot: RestartSnapshot | null,
  pause: Pause,
): Promise<Opened> {
  const { recording, chain, damage } = found.reading;
  if (recording === null || found.log === null) {
    if (damage === null) throw new CannotOpen({ kind: 'damaged', line: 1 }, 'it has no header');
    const resumeError = damage.code === 'newer' ? VERSION : ({ kind: 'damaged', line: damage.line } as const);
    throw new CannotOpen(resumeError, `line ${damage.line} ${damage.message}`);
  }
  const { id } = recording.header;
  if (id !== name) {
    throw new CannotOpen(
      { kind: 'swapped' },
      `the file contains the recording ${id}: restore the original file names`,
    );
  }
  const requestIds = new RequestIds(snapshot?.references);
  const stopped: Opened['stopped'] = new Map(snapshot?.stopped);
  for (const { command, ref, seq } of recording.entries) {
    noteStopped(stopped, command, ref);
    if (ref !== null) requestIds.recorded(ref, seq);
  }
  const heard: HeardTable = snapshot?.heard ?? new Map<NodeId, Map<NodeId, number>>();
  const replay = await refold(recording, snapshot, heard, pause);
  return {
    simulation: replay.simulation,
    log: found.log,
    chain,
    checkpointer: snapshot === null ? checkpointerAfter(replay) : checkpointerFrom(snapshot, recording),
    lastCheckpoint: recording.checkpoints.at(-1)?.at ?? 0,
    requestIds,
    heard,
    stopped,
    snapshotOffset: snapshot?.place.bytes ?? null,
    wrongCheckpoint: replay.states.firstUnsound ?? replay.disagreement,
  };
}

/** Folds to the end, and notes who hears from whom. Throws CannotOpen, and SnapshotError. */
async function refold(
  recording: Recording,
  snapshot: RestartSnapshot | null,
  heard: HeardTable,
  pause: Pause,
): Promise<Replay> {
  try {
    const replay = snapshot === null ? await replayLast(recording, pause) : replayFrom(recording, snapshot);
    replay.simulation.world.onInput = (node, input) => noteHeard(heard, node, input);
    // The entry that promised the last moments may lie before the bookmark.
    const end = snapshot === null ? replay.end : Math.max(replay.end, replay.simulation.class.horizon);
    while (replay.simulation.now < end) {
      replay.play(Math.min(end, replay.simulation.now + STRIDE));
      await pause();
    }
    return replay;
  } catch (error) {
    if (error instanceof SnapshotError) throw error;
    const resumeError = error instanceof HeaderError ? VERSION : ({ kind: 'unplayable' } as const);
    const reason = error instanceof Error ? error.message : 'unknown';
    throw new CannotOpen(resumeError, `it cannot be replayed: ${reason}`);
  }
}

/** The rest of a recording, from the bookmark's state on. Throws SnapshotError when its checkpoint has another digest. */
function replayFrom(recording: Recording, { state }: RestartSnapshot): Replay {
  const replay = new Replay(recording, state);
  const { now, seq } = replay.simulation;
  const [marked] = recording.checkpoints;
  if (marked?.seq !== seq || marked.at !== now) throw new SnapshotError('its checkpoint is missing');
  replay.play(now);
  if (replay.disagreement !== null) throw new SnapshotError(replay.disagreement.message);
  return replay;
}

/** A whole recording, where its last minutes begin. */
async function replayLast(recording: Recording, pause: Pause): Promise<Replay> {
  const replay = new Replay(recording);
  while (replay.prepare()) await pause();
  replay.seek(Math.max(0, replay.end - REPLAYED_AGAIN), Infinity);
  return replay;
}

/** Goes on with the checkpoints of a recording, or anew where the last one keeps a wrong state. */
function checkpointerAfter({ recording, states }: Replay): Checkpointer {
  const last = recording.checkpoints.length - 1;
  const checkpointer = new Checkpointer(states.soundAt(last));
  if (last >= 0 && !states.isSound(last)) checkpointer.restart();
  return checkpointer;
}

/** The same after a bookmark, which has the state of the first of them. */
function checkpointerFrom({ state }: RestartSnapshot, { header, checkpoints }: Recording): Checkpointer {
  const later = checkpoints.slice(1);
  const last = later.reduce((before, { delta }) => patch(before, delta) as State, state);
  const checkpointer = new Checkpointer(last);
  const digest = later.at(-1)?.digest;
  if (digest !== undefined && engineOf(header).digest(last) !== digest) checkpointer.restart();
  return checkpointer;
}
