import { authorOf, type Cells } from '#shared/boards/canvas/picture.ts';
import { t as panelText } from '../../node/panel/messages.ts';
import { t } from './messages.ts';
import type { Hub, NodeWork } from '../../node/node-work.ts';
import { isReached } from '../../node/quorum.ts';

/** The node's job and how it is going, in a sentence or two. */
export function workText(
  { role, leader, hub, quorum }: NodeWork,
  cells: Cells,
  painter: string,
  hasVoted: boolean,
): string {
  const stored = cells.flat().filter((value) => authorOf(value).painter !== painter).length;
  if (hub !== null) return hubText(hub, stored);
  switch (role) {
    case 'follower': {
      const node = leader?.id ?? '';
      if (leader?.isSilent === true) return panelText('work.follower.silent', { node });
      if (stored > 0) return t('work.follower.storing', { node, stored });
      return hasVoted ? t('work.follower.voted', { node }) : t('work.follower.idle', { node });
    }
    case 'leader':
      if (quorum === null) return t('work.leader.unchecked');
      return isReached(quorum) ? t('work.leader.reached', quorum) : t('work.leader.missed', quorum);
    case 'leaderless':
      if (quorum === null) return t('work.leaderless.unchecked');
      return panelText(`work.leaderless.${isReached(quorum) ? 'reached' : 'missed'}`, quorum);
    case 'alone':
      return t('work.alone', { stored });
    case 'peer':
      return t('work.peer', { stored });
    case 'cache':
      return t('work.cache');
    default:
      return panelText(`work.${role}`);
  }
}

function hubText({ kind, id: node, state }: Hub, stored: number): string {
  if (state === 'leaderless') return t('work.member.leaderless', { node });
  if (state === 'silent') return t(`work.${kind}.silent`, { node });
  return t(`work.${kind}.answering`, { node, stored });
}
