import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
import { paceText } from '../../../text/format.ts';
import { isSolo } from '../../../ui/site.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** The line beside the title. It also names settings that are easily forgotten in their drawers. */
export function factsOf(clusterConsole: ClusterConsole): string {
  const { classroom, system, workload, recording, attendance } = clusterConsole;
  const { clusters = [], students = 0, sharing = [], ended = false } = classroom.summary ?? {};
  const hasOwnNodes = !classroom.isMany && sharing.length === 0 && !ended;
  const { pacePerMille = 1000, locked = false } = clusterConsole.class ?? {};
  return [
    system !== null && system.title,
    workload !== null && workload.title,
    hasOwnNodes ? t('attendance', attendance) : t('students', { count: students }),
    classroom.isMany &&
      t('cluster', { number: clusters.findIndex(({ id }) => id === recording) + 1, count: clusters.length }),
    !isSolo && formatRoomCode(classroom.code),
    pacePerMille !== 1000 && t('pace', { pace: paceText(pacePerMille) }),
    locked && t('locked'),
    classroom.owner !== null && t('server', { name: classroom.owner.name }),
  ]
    .filter((fact) => fact !== false)
    .join(' · ');
}
