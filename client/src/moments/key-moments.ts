import { faultRuleOf, isFault } from '#shared/describe/fault-kinds.ts';
import { errorKindOf, servedClassOf } from '#shared/describe/outcome.ts';
import type { Line } from '#shared/analysis/narrative/model.ts';
import { unreachable } from '#shared/base/assert.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Leadership } from '#shared/sim/ledger.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { Mark } from '#shared/sim/protocol.ts';
import { isLessonRef } from '#shared/teaching/progress/cluster-progress.ts';
import { t } from '#client/src/text/moments/messages.ts';
import { describeCommand } from '#client/src/text/commands.ts';
import { operationText } from '#client/src/text/operations.ts';
import { factText } from '#client/src/text/narrative/fact-text.ts';
import { verdictOf } from '#shared/analysis/narrative/verdict.ts';

/** The symbol beside a key moment. Null for none. */
export type KeyMomentSign =
  | 'cut'
  | 'heal'
  | 'leader'
  | 'crash'
  | 'conflict'
  | 'fault'
  /** A side without a quorum, the first operation refused, acknowledged writes discarded. */
  | 'no-quorum'
  | 'refusal'
  | 'loss'
  /** Replicas go apart, and come together again. */
  | 'divergence'
  | 'converged'
  | null;

/** A point in a run that is worth jumping to. */
export type KeyMoment = {
  readonly at: number;
  readonly sign: KeyMomentSign;
  readonly node: NodeId | null;
  readonly text: string;
};

/** As replicas append them to their marks: ` (n4:1 n6:1 | n6:2)` or `: n4:1 | n6:2`. */
const VERSION_VECTORS = / \(\w+:\d[\w:| ]*\)|: \w+:\d[\w:| ]*$/;

/** People's actions, in chronological order. Seats, horizons and operations have their own lists. */
export function momentsOf(entries: readonly Entry[]): KeyMoment[] {
  return entries.flatMap(({ at, command, ref }): KeyMoment[] => {
    // A lesson fast-forwards by itself, which is nobody's doing.
    if (command.kind === 'pace' && isLessonRef(ref)) return [];
    if (isFault(command))
      return [
        { at, sign: faultRuleOf(command).symbol, node: nodeOf(command), text: describeCommand(command) },
      ];
    switch (command.kind) {
      case 'operate':
      case 'decide':
      case 'emit':
      case 'horizon':
      case 'seat':
        return [];
      case 'heal':
      case 'undo':
        return [{ at, sign: 'heal', node: null, text: describeCommand(command) }];
      case 'restart':
      case 'resume':
      case 'timeout':
      case 'move':
      case 'presence':
      case 'group':
      case 'hold':
      case 'pace':
      case 'policy':
      case 'lock':
      case 'promise':
      case 'end':
        return [{ at, sign: null, node: nodeOf(command), text: describeCommand(command) }];
      default:
        return unreachable(command);
    }
  });
}

/** The turns of the narrative that no command marks already. */
export function momentsOfNarrative(lines: readonly Line[]): KeyMoment[] {
  const signs = lines.map(signOf);
  return lines.flatMap(({ at, fact }, i) => {
    const sign = signs[i] ?? null;
    return sign === null || sign === signs[i - 1] ? [] : [{ at, sign, node: null, text: factText(fact) }];
  });
}

function signOf({ phase, fact }: Line): KeyMomentSign {
  const verdict = verdictOf(fact);
  if (verdict !== null) return verdict.tone === 'fail' ? 'loss' : 'converged';
  if (phase === 'diverged') return 'divergence';
  if (phase === 'refused') return 'refusal';
  if (phase === 'conflict') return 'conflict';
  if (fact.kind === 'some-down') return fact.rest === 'no-quorum' ? 'no-quorum' : null;
  const lacksQuorum = fact.kind === 'abilities' && fact.groups.some(({ ability }) => ability === 'no-quorum');
  return lacksQuorum ? 'no-quorum' : null;
}

export function momentOfLeader({ at, node, term }: Leadership): KeyMoment {
  const text = term === null ? t('leader', { node }) : t('leaderInTerm', { node, term });
  return { at, sign: 'leader', node, text };
}

/** The first operation that ended in an error without an effect, if any. An answer such as “taken” is no failure. */
export function momentOfRefusal(history: readonly OperationRecord[]): KeyMoment[] {
  const refused = history.filter(({ returned, class: outcome }) => returned !== null && outcome === 'fail');
  const first = inOrder(refused.map((operation) => ({ at: operation.returned ?? 0, operation }))).find(
    ({ operation }) => servedClassOf(operation) === 'fail',
  );
  if (first === undefined) return [];
  const { at, operation } = first;
  const text = t(`firstFailure.${errorKindOf(operation)}`, {
    node: operation.node,
    request: operationText(operation),
    error: operation.error ?? '',
  });
  return [{ at, sign: 'refusal', node: operation.node, text }];
}

/** A replica's own mark; null for those that happen all the time. */
export function momentOfMark(at: number, node: NodeId, mark: Mark): KeyMoment | null {
  switch (mark.name) {
    case 'conflict':
      return { at, sign: 'conflict', node, text: named(node, mark.text.replace(VERSION_VECTORS, '')) };
    case 'rollback':
      return { at, sign: 'loss', node, text: named(node, mark.text) };
    case 'members':
    case 'merge':
    case 'truncate':
    case 'handoff':
    case 'halt':
    case 'failover':
    case 'expire':
    case 'abort':
      return { at, sign: null, node, text: named(node, mark.text) };
    case 'decision':
      return mark.move?.by === 'hand' ? { at, sign: null, node, text: named(node, mark.text) } : null;
    case 'leader':
    case 'role':
    case 'commit':
    case 'hint':
    case 'repair':
    case 'suspect':
    case 'trust':
    case 'lease':
    case 'prepare':
    case 'note':
      return null;
    default:
      return unreachable(mark.name);
  }
}

/** A replica's words about itself, with its name once. */
function named(node: NodeId, text: string): string {
  return text.startsWith(`${node} `) || text.startsWith(`${node}:`) ? text : `${node}: ${text}`;
}

export function inOrder<T extends { readonly at: number }>(moments: readonly T[]): T[] {
  return [...moments].sort((a, b) => a.at - b.at);
}

function nodeOf(command: Entry['command']): NodeId | null {
  return 'node' in command ? command.node : null;
}
