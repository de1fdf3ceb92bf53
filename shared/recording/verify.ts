import { HeaderError } from '../engine/header.ts';
import { Replay, ReplayError } from './replay.ts';
import { writtenAfter, type Recording } from './recording.ts';

/** The first thing in a recording that does not agree with its fold: its line, counted from 1, and what is wrong. */
export type Finding = { readonly line: number; readonly at: number; readonly message: string };

/**
 * Folds a whole recording and compares everything it claims: that every command could be carried out, the
 * digest of every checkpoint, and that the state a checkpoint keeps is the one that the fold comes to.
 * Null when all agrees. The chain is checked as the recording is read.
 */
export function verifyRecording(recording: Recording): Finding | null {
  try {
    const played = new Replay(recording);
    const sought = new Replay(recording);
    for (const [index, checkpoint] of recording.checkpoints.entries()) {
      const { at } = checkpoint;
      const line = 2 + writtenAfter(checkpoint) + index;
      const expected = played.play(at).digest();
      if (played.disagreement !== null) return { line, at, message: played.disagreement.message };
      const found = sought.seek(at).digest();
      if (found !== expected || !sought.states.isSound(index)) {
        return { line, at, message: "the checkpoint's state does not match the run" };
      }
    }
    played.play(played.end);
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

function lineOfEntry(recording: Recording, seq: number): number {
  return 1 + seq + recording.checkpoints.filter((checkpoint) => writtenAfter(checkpoint) < seq).length;
}
