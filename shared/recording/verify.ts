import { equal } from '#shared/base/json.ts';
import { HeaderError } from '#shared/engine/header.ts';
import type { WitnessState } from '#shared/engine/witness/log.ts';
import type { WitnessedState } from '#shared/engine/witness/witnessed-simulation.ts';
import { Replay, ReplayError } from './replay.ts';
import { writtenAfter, type Recording } from './recording.ts';
import { WitnessRecovery } from './witness-recovery.ts';

/** The first mismatch between a recording and its replay. Line numbers start at 1. */
export type ReplayMismatch = { readonly line: number; readonly at: number; readonly message: string };

/**
 * Replays a whole recording and checks that every command is accepted, and that every checkpoint's digest and stored
 * state match the replay. Returns null if so. The hash chain is checked earlier, when the recording is read.
 */
export function verifyRecording(recording: Recording): ReplayMismatch | null {
  try {
    const sequential = new Replay(recording);
    const seeking = new Replay(recording);
    const witnesses = new WitnessRecovery(recording, (growing) => new Replay(growing));
    for (const [index, checkpoint] of recording.checkpoints.entries()) {
      const { at } = checkpoint;
      const line = 2 + writtenAfter(checkpoint) + index;
      const expected = sequential.play(at).digest();
      if (sequential.disagreement !== null) return { line, at, message: sequential.disagreement.message };
      const found = seeking.seek(at).digest();
      const state: WitnessedState | null = seeking.states.soundAt(index);
      if (found !== expected || state === null) {
        return { line, at, message: "the checkpoint's state does not match the run" };
      }
      // No digest covers the witness.
      if (state.witness !== undefined && !isSameWitness(state.witness, witnesses.at(index, Infinity))) {
        return { line, at, message: "the checkpoint's history of writes does not match the run" };
      }
    }
    sequential.play(sequential.end);
    return null;
  } catch (error) {
    if (error instanceof ReplayError) {
      const message = `entry ${error.seq}: ${error.message}`;
      return { line: lineOfEntry(recording, error.seq), at: error.at, message };
    }
    if (error instanceof HeaderError) return { line: 1, at: 0, message: error.message };
    throw error;
  }
}

/** An old checkpoint lacks the witness's versions or losses, and the parts that it has must still be right. */
function isSameWitness(stored: WitnessState, rebuilt: WitnessState | null): boolean {
  if (rebuilt === null) return false;
  const { log, heads, versions } = rebuilt;
  const shapes = [rebuilt, { log, heads }, ...(versions === undefined ? [] : [{ log, heads, versions }])];
  return shapes.some((shape) => equal(stored, shape));
}

function lineOfEntry(recording: Recording, seq: number): number {
  return 1 + seq + recording.checkpoints.filter((checkpoint) => writtenAfter(checkpoint) < seq).length;
}
