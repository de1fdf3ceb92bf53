import { waitForRound } from './canvas-client.ts';
import type { Instructor } from './client.ts';

/* What-ifs and earlier steps, as 1.1.0 defined them. Like `client.ts`, it imports no product code. */

/** Starts a what-if, and waits for its prediction. */
export async function tryWhatIf(instructor: Instructor, id: string): Promise<void> {
  const { act } = await instructor.waitFor('what-ifs', ({ offered }) => offered.includes(id));
  await instructor.cue({ kind: 'try-what-if', act, id });
  await waitForRound(instructor, ({ phase, whatIf }) => phase === 'predict' && whatIf?.id === id);
}

/** Returns to the round that raised the question. Resolves to that round's result. */
export async function endWhatIf(instructor: Instructor) {
  const { act } = await instructor.waitFor('what-ifs', ({ canReturn }) => canReturn);
  await instructor.cue({ kind: 'end-what-if', act });
  return waitForFinalResult(instructor);
}

export async function waitForFinalResult(instructor: Instructor) {
  const round = await waitForRound(instructor, ({ whatIf, finalResults }) => !whatIf && finalResults);
  return Object.values(round.finalResults)[0];
}
