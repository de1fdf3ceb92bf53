import { unreachable } from '#shared/base/assert.ts';
import type { PeopleAction } from '#shared/wire/watch.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { Attendance } from '../acts/attendance.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';
import type { Roster } from '../state/roster.ts';
import type { WallSettings } from '../state/wall-settings.ts';

type PeopleDeps = { readonly roster: Roster; readonly wall: WallSettings; readonly attendance: Attendance };

/** What an instructor does to people. A node is one of the cluster that their console looks at. Throws StoreError. */
export async function actOnPeople(
  { roster, wall, attendance }: PeopleDeps,
  seated: SeatedCluster,
  joinUrls: readonly string[],
  action: PeopleAction,
): Promise<RequestResult<object>> {
  switch (action.kind) {
    case 'names':
      await wall.set({ namesShown: action.shown });
      return { ok: true };
    case 'remove-offline':
      await attendance.releaseOffline();
      return { ok: true };
    case 'admit':
      await roster.unblockAll();
      return { ok: true };
    case 'address':
      if (!joinUrls.includes(action.url)) {
        return refusal(
          'refused',
          `url: ${action.url} is not an address of this server; choose from ${joinUrls.join(', ')}`,
          'unknown-address',
          { url: action.url },
        );
      }
      await wall.set({ joinUrl: action.url });
      return { ok: true };
    default:
      return actOnStudent(roster, seated, action);
  }
}

async function actOnStudent(
  roster: Roster,
  { cluster, clusterRoster }: SeatedCluster,
  action: Extract<PeopleAction, { node: string }>,
): Promise<RequestResult<object>> {
  const { node, person = roster.at(cluster.id, node)[0] } = action;
  if (person === undefined || roster.placeOf(person)?.node !== node) {
    return refusal('refused', `node: there is no student at ${node}`, 'empty-node', { node });
  }
  switch (action.kind) {
    case 'rename': {
      const by = action.isFixed === false ? 'instructor-for-student' : 'instructor';
      const renamed = await clusterRoster.rename(person, action.name, by);
      return renamed.ok ? { ok: true } : renamed;
    }
    case 'remove':
      return clusterRoster.vacate(person, { keepsMarks: true }, 'removed');
    case 'block':
      return clusterRoster.vacate(person, { keepsMarks: true, blocks: true }, 'blocked');
    default:
      return unreachable(action);
  }
}
