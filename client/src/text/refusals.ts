import type { ConnectionStatus } from '../net/status.ts';
import { common } from './common.ts';

/** Why nobody can come in, in a sentence. */
export function refusalText({ reason, closed }: ConnectionStatus & { kind: 'refused' }): string {
  const obstacle = closed?.obstacle ?? null;
  return obstacle === null ? common.refused[reason] : `${common.stuck}. ${common.obstacle(obstacle)}`;
}
