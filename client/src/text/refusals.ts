import type { ConnectionStatus } from '../net/status.ts';
import { common } from './common.ts';

/** Why nobody can come in, in a sentence. */
export function refusalText({ reason, closed }: ConnectionStatus & { kind: 'refused' }): string {
  const resumeError = closed?.obstacle ?? null;
  return resumeError === null
    ? common.refused[reason]
    : `${common.stuck}. ${common.resumeError(resumeError)}`;
}
