import { failureOf } from '../../describe/failure.ts';
import type { Reason } from '../review/model.ts';
import { errorOf, type Attempt } from './forms.ts';
import { isUnmet, type Rule } from './model.ts';
import { rulesOf } from './system-rules.ts';

/** The rule that decides a request now. Null for a student's program, whose rules nobody knows. */
export function decidingRule(attempt: Attempt): Rule | null {
  const { probe, progress, obstacle, isServed } = attempt;
  if (!isServed && obstacle?.kind === 'down') return { kind: 'state', state: 'down', node: progress.client };
  if (failureOf(errorOf(attempt)).cause === 'conflict')
    return { kind: 'state', state: 'conflict', node: progress.client };
  const rule = rulesOf(probe).rule?.(attempt) ?? null;
  const key = secondKeyOf(attempt);
  return rule === null || key === undefined ? rule : { ...rule, key };
}

/** Without transactions, a transfer changes one key and then the other. Undefined until it has got to the second. */
function secondKeyOf({ request: { kind, to }, probe, progress, outcome }: Attempt): string | undefined {
  if (kind !== 'transfer' || probe.system.kinds.includes(kind)) return undefined;
  return outcome?.class === 'ok' || progress.fanOut?.key === to ? to : undefined;
}

/** These guess from stopped messages and cut links which node or replicas the request needed. */
const GUESSES: readonly Reason['kind'][] = [
  'no-route-to-owner',
  'other-replica',
  'unreachable-server',
  'too-few-replicas',
];

/** An obstacle with its rule, which corrects a wrong guess. */
export function withRule(obstacle: Reason, rule: Rule | null): Reason {
  if (rule === null) return obstacle;
  const corrected = GUESSES.includes(obstacle.kind) ? obstacleUnder(rule) : null;
  return { ...(corrected === null || corrected.kind === obstacle.kind ? obstacle : corrected), rule };
}

/** Null if the rule does not say what kind of obstacle it is. */
function obstacleUnder(rule: Rule): Reason | null {
  if (!isUnmet(rule)) return null;
  if (rule.kind === 'count' && rule.step === 'masters')
    return {
      kind: 'no-majority',
      server: rule.node,
      votes: { here: rule.have, of: rule.of, areAllNodes: false },
    };
  if (rule.kind === 'count')
    return { kind: rule.step === 'prepare' ? 'no-route-to-owner' : 'too-few-replicas' };
  if (rule.kind === 'role') {
    if (rule.role === 'only-copy' && rule.node !== undefined)
      return { kind: 'no-route-to-owner', server: rule.node };
    return rule.role === 'log-writer' ? { kind: 'too-few-replicas' } : null;
  }
  switch (rule.state) {
    case 'too-few-up':
    case 'timed-out':
      return { kind: 'too-few-replicas' };
    case 'misrouted':
      return { kind: 'other-replica', server: rule.node };
    case 'in-doubt':
    case 'conflict':
    case 'invalid':
    case 'too-few-members':
      return { kind: 'unexplained' };
    default:
      return null;
  }
}

/** Whether a rule that a request fails under explains the error itself, whatever held the request up before. */
export function explainsError(rule: Rule): boolean {
  if (rule.kind === 'count') return isUnmet(rule) && (rule.measure === 'answered' || rule.step === 'masters');
  return rule.kind === 'state' && rule.state !== 'out-of-touch';
}
