import type { ChallengeRound, Score } from '#shared/challenges/class/round.ts';
import { scoreOf } from '#shared/challenges/class/score.ts';
import { readTranscript, TranscriptError } from '#shared/challenges/class/transcript.ts';
import { RULES } from '#shared/challenges/rules.ts';
import { Replay, ReplayError } from '#shared/recording/replay.ts';

type Input = { readonly round: ChallengeRound; readonly transcript: string };

/** Replays what a student's program printed, so that a point on the plot always agrees with the run that it plays. */
export function scoreTranscript({ round, transcript }: Input): Score | { readonly problem: string } {
  try {
    const replay = new Replay(readTranscript(round, transcript).recording);
    return scoreOf(RULES[round.challenge].service, replay.play(replay.end).world.operations);
  } catch (error) {
    if (error instanceof TranscriptError || error instanceof ReplayError) return { problem: error.message };
    throw error;
  }
}
