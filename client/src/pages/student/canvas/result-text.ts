import type { OwnStroke } from '../../../../../shared/wire/painting.ts';
import { verdictOn } from '../../../features/boards/canvas/own-result/result-text.ts';
import type { MessagePart } from '../../../text/message-types.ts';
import { t } from './messages.ts';
import type { NodeWork } from '../node/node-work.ts';
import { isReached } from '../node/quorum.ts';

/** What a student's node did during the partition. `work` is null if the page did not see it. */
export type NodeStory = {
  readonly work: NodeWork | null;
  readonly hasLed: boolean;
  /** The system keeps conflicting versions. */
  readonly canMerge: boolean;
};

/** Explains what became of some strokes by what their node did. */
export function whyText({ work, hasLed, canMerge }: NodeStory, strokes: readonly OwnStroke[]): MessagePart[] {
  if (work === null) return t.parts('why.unseen');
  const { role, leader, hub, quorum } = work;
  const service = verdictOn(strokes).tone === 'fail' ? 'troubled' : 'served';
  if (hub?.kind === 'member')
    return t.parts(`why.member.${hub.state === 'answering' ? service : hub.state}`, { node: hub.id });
  switch (role) {
    case 'leader':
      if (quorum === null) return t.parts('why.leader.unchecked');
      return t.parts(`why.leader.${isReached(quorum) ? 'reached' : 'missed'}`, quorum);
    case 'follower':
      return t.parts(`why.follower.${service}`, {
        node: leader?.id ?? '',
      });
    case 'leaderless':
      if (quorum === null || isReached(quorum)) return t.parts('why.leaderless.electing');
      return t.parts(`why.leaderless.${hasLed ? 'deposed' : 'missed'}`, quorum);
    case 'alone':
      if (strokes.every(({ answer, rival }) => answer !== 'yours' || rival === null))
        return t.parts('why.alone');
      return t.parts(`why.alone.${canMerge ? 'keepsBoth' : 'overwrites'}`);
    case 'peer':
      return t.parts('why.peer');
    default:
      return t.parts('why.stopped');
  }
}
