import * as v from 'valibot';
import { ChallengeRound } from '#shared/challenges/class/round.ts';
import { TRANSCRIPT_LIMITS } from '#shared/challenges/class/transcript.ts';
import type { Classroom } from '#server/classrooms/classroom.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { guardedCode, unknownCode } from '../find-class.ts';
import { readBody } from '../read-body.ts';
import { ApiError, ok, type RouteRequest } from '../route.ts';

const Submission = v.strictObject({
  seed: ChallengeRound.entries.seed,
  transcript: v.pipe(v.string(), v.maxLength(TRANSCRIPT_LIMITS.packedLength)),
});

export const CHALLENGE_ROUTES: readonly ApiRoute[] = [
  /**
   * Puts a student's run on the plot of the class's challenge, in place of their last. The score follows in the
   * `challenge` event.
   */
  {
    method: 'POST',
    path: '/api/classrooms/:code/challenge',
    access: 'student',
    async handle(context, request) {
      const { seed, transcript } = await readBody(request, Submission);
      const { stored, challenge } = await runningClass(context, request);
      const person = stored.roster.find(request.bearer ?? '');
      if (person === null) throw new ApiError(403, 'not-allowed', 'You have left this class.');
      const reply = await challenge.submit(person, seed, transcript);
      if (reply.ok) return ok(reply);
      throw new ApiError(reply.code === 'too-fast' ? 429 : 400, reply.code, reply.message);
    },
  },
  /** The transcript behind a point of the plot, or null if the run is not on it. */
  {
    method: 'GET',
    path: '/api/classrooms/:code/challenge',
    access: 'anyone',
    async handle(context, request) {
      const { challenge } = await runningClass(context, request);
      return ok({ transcript: challenge.transcriptOf(request.query.get('run') ?? '') });
    },
  },
];

async function runningClass(context: ApiContext, request: RouteRequest): Promise<Classroom> {
  const code = await guardedCode(context, request);
  const classroom = await context.registry.find(code);
  if (classroom === null) throw await unknownCode(context, request, code);
  return classroom;
}
