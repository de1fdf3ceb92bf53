import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
import { paceText } from '../../../text/format.ts';
import { isSolo } from '../../../ui/site.ts';
import { rosterWords } from '../people/words.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { dashboardWords as words } from './words.ts';

/** The line beside the title. It also names settings that are easily forgotten in their drawers. */
export function factsOf(clusterConsole: ClusterConsole): string {
  const { classroom, system, workload, recording, attendance } = clusterConsole;
  const { clusters = [], students = 0, sharing = [], ended = false } = classroom.summary ?? {};
  const hasOwnNodes = !classroom.isMany && sharing.length === 0 && !ended;
  const { pacePerMille = 1000, locked = false } = clusterConsole.class ?? {};
  return [
    system !== null && system.title,
    workload !== null && workload.title,
    hasOwnNodes ? rosterWords.counter(attendance.here, attendance.seats) : words.students(students),
    classroom.isMany && words.cluster(clusters.findIndex(({ id }) => id === recording) + 1, clusters.length),
    !isSolo && formatRoomCode(classroom.code),
    pacePerMille !== 1000 && words.pace(paceText(pacePerMille)),
    locked && words.locked,
    classroom.owner !== null && words.server(classroom.owner.name),
  ]
    .filter((fact) => fact !== false)
    .join(' · ');
}
