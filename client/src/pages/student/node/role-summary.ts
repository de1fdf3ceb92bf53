import type { Peer } from './contacts.ts';
import { t } from '../messages.ts';
import type { OwnNodeView } from './own-node-view.ts';
import { age as ago } from '../../../text/format.ts';
import { minorityText } from './reasons.ts';
import { keyValuesOf } from './key-values.ts';

/** Silence that a person should notice, virtual milliseconds: members of a MongoDB replica set speak every 2 s. */
export const SILENT_MS = 3000;

/** One sentence about the node's role, based only on what the node itself can know. */
export function roleSummary(nodeView: OwnNodeView, now: number): string {
  const { view, peers, system, id } = nodeView;
  if (!nodeView.up) return t('standing.down');
  if (nodeView.paused) return t('standing.paused');
  const conflicts = keyValuesOf(nodeView).filter(({ values }) => values.length > 1).length;
  if (conflicts > 0) return t('standing.conflicts', { count: conflicts });
  // Where keys have owners, a leader only says who owns which: nobody waits for it with a write.
  if (system.hasLeader && system.judgeKey !== undefined) {
    if (view.role === 'leader') return t('standing.assigns');
    if (view.role === 'follower') return t('standing.serves');
  }
  switch (view.role) {
    case 'leader':
    case 'primary': {
      const answered = peers.filter((peer) => isHeard(peer, now)).length;
      if (answered === 0 && peers.length > 0) {
        // Without heartbeats, a primary that has nothing to replicate hears nothing either.
        return peers.some(({ silent }) => silent)
          ? t('standing.leadsAlone', { others: peers.length })
          : t('standing.leadsQuietly');
      }
      return t('standing.leads', { answered, others: peers.length });
    }
    case 'master':
      return t('standing.owns');
    case 'pre-candidate':
    case 'looking':
      return leaderless(nodeView, t('standing.asking'));
    case 'candidate':
      return leaderless(nodeView, t('standing.standing'));
    case 'arbiter':
      return t('standing.arbitrates');
    case 'rollback':
      return t('standing.rollsBack');
    case 'startup':
      return t('standing.startsUp');
    case 'spare':
      return t('standing.isSpare');
    case 'cache':
      return t(view.hub?.isAnswering === true ? 'standing.watches' : 'standing.watchesSilent', {
        member: view.hub?.node ?? '',
      });
    case 'client':
      return t('standing.asksOthers');
    case 'shard':
      return t('standing.keepsShard');
    case 'coordinator':
      return t('standing.coordinates');
    case 'in doubt':
      return t('standing.inDoubt');
    case 'lock service':
    case 'lock service and resource':
      return t('standing.servesLock');
    case 'resource':
      return t('standing.isResource');
    default: {
      const leader = view.leader === id ? null : view.leader;
      if (
        leader === null &&
        !system.hasLeader &&
        system.family === 'majority' &&
        system.judgeKey !== undefined
      )
        return t('standing.leadersByKey');
      if (leader === null)
        return system.hasLeader ? leaderless(nodeView, t('standing.leaderless')) : t('standing.alike');
      const heardAt = peers.find((peer) => peer.id === leader)?.heardAt ?? null;
      const age = heardAt === null ? now : Math.max(0, now - heardAt);
      return age > SILENT_MS
        ? t('standing.followsSilent', { leader, age: ago(age) })
        : t('standing.follows', { leader, age: ago(age) });
    }
  }
}

/** Too few for a majority is what matters then; the node's own steps are said where it may still succeed. */
function leaderless(nodeView: OwnNodeView, otherwise: string): string {
  const why = minorityText(nodeView);
  return why === '' ? otherwise : `${t('standing.alone')} ${why}`;
}

/** Whether a peer has been heard from lately. */
export function isHeard({ heardAt, silent }: Peer, now: number): boolean {
  return !silent && heardAt !== null && now - heardAt < SILENT_MS;
}
