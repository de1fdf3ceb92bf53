import type { OwnStroke } from '../../../../../shared/wire/painting.ts';
import { statusOf, type Status } from '../../../diagrams/canvas/marks.ts';
import { formatList } from '../../../text/lists.ts';
import type { MessagePart } from '../../../text/message-types.ts';
import { t } from './messages.ts';
import type { NodeWork } from './node/node-work.ts';
import { longestWaitInSeconds } from './node/own-strokes.ts';
import { isReached } from './node/quorum.ts';

export type Verdict = { readonly text: string; readonly tone: 'ok' | 'fail' | 'plain' };

/** The worst thing that happened to a student's strokes. */
export function verdictOn(strokes: readonly OwnStroke[]): Verdict {
  const countOf = (status: Status): number => strokes.filter((stroke) => statusOf(stroke) === status).length;
  const total = strokes.length;
  const promised = strokes.filter(({ answer }) => answer === 'yours').length;
  const harm = (['lost', 'conflicting', 'error', 'waited', 'late'] as const).find(
    (status) => countOf(status) > 0,
  );
  if (harm !== undefined) {
    const values = { count: countOf(harm), total, promised, seconds: longestWaitInSeconds(strokes) };
    const key = harm !== 'error' ? harm : values.count === total ? 'error.all' : 'error.some';
    return { text: t(`verdict.${key}`, values), tone: 'fail' };
  }
  if (total === 0) return { text: t('verdict.none'), tone: 'plain' };
  if (promised > 0 && countOf('kept') === promised)
    return { text: t('verdict.kept', { promised }), tone: 'ok' };
  return {
    text: countOf('taken') === total ? t('verdict.taken', { total }) : t('verdict.other'),
    tone: 'plain',
  };
}

/** What became of the strokes that have one status. */
export function statusText(status: Status, strokes: readonly OwnStroke[]): MessagePart[] {
  const count = strokes.length;
  const rivals = strokes.flatMap(({ rival }) => rival ?? []);
  if (status === 'waited') {
    const taken = strokes.filter(({ answer }) => answer === 'taken').length;
    return t.parts('result.waited', {
      count,
      seconds: longestWaitInSeconds(strokes),
      kept: count - taken,
      taken,
    });
  }
  if (rivals.length > 0 && (status === 'kept' || status === 'lost' || status === 'conflicting')) {
    const groups = formatList([...new Set(rivals)], 'or');
    return t.parts(`result.${status}.rivals`, { count, groups, rivals: rivals.length });
  }
  return t.parts(`result.${status}`, { count });
}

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
  const { role, leader, quorum } = work;
  switch (role) {
    case 'leader':
      if (quorum === null) return t.parts('why.leader.unchecked');
      return t.parts(`why.leader.${isReached(quorum) ? 'reached' : 'missed'}`, quorum);
    case 'follower':
      return t.parts(`why.follower.${verdictOn(strokes).tone === 'fail' ? 'troubled' : 'served'}`, {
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
