import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { paceText } from '#client/src/text/format.ts';
import { isSolo } from '#client/src/ui/site.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** The start of the line beside the title: the engine's English names. A ready set-up has only its title. */
export function setupNamesOf({ system, workload, classroom }: ClusterConsole): string[] {
  if (classroom.setup !== null) return [];
  return [system, workload].flatMap((part) => part?.title ?? []);
}

/** The rest of that line. It also names settings that are easily forgotten in their drawers. */
export function factsOf(clusterConsole: ClusterConsole): string {
  const { classroom, recording, attendance } = clusterConsole;
  const { clusters = [], students = 0, sharing = [], ended = false, absent } = classroom.summary ?? {};
  const { here, away } = attendance;
  const expected = absent ?? here + away;
  const hasOwnNodes = !classroom.isMany && sharing.length === 0 && !ended;
  const { pacePerMille = 1000, locked = false } = clusterConsole.class ?? {};
  return [
    hasOwnNodes && expected > 0
      ? t('attendance', { here, students: expected })
      : t('students', { count: students }),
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
