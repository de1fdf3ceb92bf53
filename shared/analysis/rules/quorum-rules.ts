import { isRefusedUpFront } from '../../describe/failure.ts';
import type { OperationKind } from '../../sim/operation.ts';
import { blockFor, CONSISTENCY_LEVELS, isSerial } from '../../systems/cassandra/consistency.ts';
import {
  answerCount,
  errorOf,
  isAtWrite,
  localRule,
  quorumRule,
  replicaQuorum,
  replicasOf,
  roleRule,
  type Attempt,
  type Quorum,
  type RuleFinder,
} from './forms.ts';
import { majorityOf, type Rule } from './model.ts';

/* The rules of the systems in which a coordinator or a client counts a key's replicas. */

/** A coordinator that asks fewer nodes than the key has replicas takes one of the places itself. */
function sloppy({ progress: { fanOut } }: Attempt, quorum: Quorum): Quorum {
  const isStandIn = fanOut !== null && fanOut.asked.size < quorum.of;
  return { ...quorum, countsItself: quorum.countsItself || isStandIn };
}

function invalidRule({ progress }: Attempt): Rule {
  return { kind: 'state', state: 'invalid', node: progress.client };
}

/** A read that still waits although enough replicas have answered has got different answers. */
function orDisagreement({ outcome }: Attempt, rule: Rule): Rule {
  const isWaitingOn =
    outcome === null && rule.kind === 'count' && rule.step === 'read' && rule.have >= rule.needed;
  return isWaitingOn ? { kind: 'state', state: 'replicas-differ', node: rule.node } : rule;
}

export const dynamo: RuleFinder = (attempt) => {
  const { knobs } = attempt.probe;
  const quorum = replicaQuorum(attempt, { read: Number(knobs['r']), write: Number(knobs['w']) });
  return quorumRule(attempt, knobs['sloppy'] === true ? sloppy(attempt, quorum) : quorum);
};

export const riak: RuleFinder = (attempt) => {
  const replicas = replicasOf(attempt);
  const countOf = (option: string, byDefault: 'quorum' | 0): number => {
    const level = attempt.options[option] ?? byDefault;
    if (typeof level === 'number') return level;
    return level === 'one' ? 1 : level === 'all' ? replicas.length : majorityOf(replicas.length);
  };
  const write = Math.max(countOf('w', 'quorum'), countOf('dw', 'quorum'), countOf('nodeConfirms', 0));
  const quorum = replicaQuorum(attempt, { read: Math.max(1, countOf('r', 'quorum')), write });
  const primaries: Quorum = {
    ...quorum,
    step: 'primaries',
    needed: countOf(quorum.step === 'write' ? 'pw' : 'pr', 0),
    among: replicas,
  };
  // A client that has timed out on one node reports that, although the next one rejects the request.
  const asksTooMany = errorOf(attempt) !== '' && Math.max(quorum.needed, primaries.needed) > replicas.length;
  if (asksTooMany || errorOf(attempt).startsWith('Specified w/dw/pw')) return invalidRule(attempt);
  if (errorOf(attempt).includes('-value unsatisfied') && attempt.progress.fanOut?.isForwarded !== false)
    return { kind: 'state', state: 'too-few-up', node: attempt.progress.server, needed: primaries.needed };
  const needsPrimaries = attempt.isServed
    ? primaries.needed >= quorum.needed
    : answerCount(attempt, primaries).have < primaries.needed;
  return quorumRule(attempt, needsPrimaries ? primaries : sloppy(attempt, quorum));
};

/** Applications do these with a compare-and-set. */
const CONDITIONAL_KINDS: readonly OperationKind[] = ['cas', 'reserve', 'transfer', 'checkout', 'lock'];

export const cassandra: RuleFinder = (attempt) => {
  const { request, options, probe, progress } = attempt;
  const chosen = options['consistency'] ?? probe.knobs['consistency'];
  const level = CONSISTENCY_LEVELS.find((one) => one === chosen) ?? 'ONE';
  if (/^(ANY ConsistencyLevel|You must use conditional)/.test(errorOf(attempt))) return invalidRule(attempt);
  if (level === 'ANY' && isAtWrite(attempt)) return roleRule(attempt, 'any-node', progress.server);
  const { length } = replicasOf(attempt);
  const needed = blockFor(level, length);
  const quorum = replicaQuorum(attempt, { read: needed, write: needed });
  const isConditional = isAtWrite(attempt) && (CONDITIONAL_KINDS.includes(request.kind) || 'if' in options);
  const word = progress.fanOut?.word ?? '';
  const lacksPaxosQuorum = /consistency (LOCAL_)?SERIAL/.test(errorOf(attempt));
  const usesPaxos =
    isConditional || isSerial(level) || lacksPaxosQuorum || word === 'prepare' || word === 'propose';
  const isCommitting = !attempt.isServed && !lacksPaxosQuorum && word === 'write';
  // A transfer that is refused at another level has not got past its read.
  const isRefusedBeforePaxos = isRefusedUpFront(errorOf(attempt)) && !lacksPaxosQuorum;
  if (usesPaxos && !isCommitting && !isRefusedBeforePaxos)
    return quorumRule(attempt, { ...quorum, step: 'paxos', needed: majorityOf(length) });
  return orDisagreement(attempt, quorumRule(attempt, quorum));
};

export const voldemort: RuleFinder = (attempt) => {
  const { knobs } = attempt.probe;
  const needs = { read: Number(knobs['requiredReads']), write: Number(knobs['requiredWrites']) };
  const { client, fanOut } = attempt.progress;
  const replicas = replicasOf(attempt);
  const place = replicas.indexOf(client);
  // It tries the replicas in order, until it has enough answers, or for a write until one has taken it.
  const isAmongFirst = fanOut?.word === 'read' ? place < needs.read : fanOut?.agreed.size !== 0;
  const hasAskedItself =
    attempt.outcome !== null || isAmongFirst || place < replicas.indexOf(fanOut?.lastAsked ?? '');
  return clientRule(attempt, needs, hasAskedItself);
};

export const textbookQuorum: RuleFinder = (attempt) => {
  const { client, fanOut } = attempt.progress;
  const replicas = replicasOf(attempt);
  const majority = majorityOf(replicas.length);
  // It asks the replicas in turn, its own among them.
  const hasAskedItself =
    attempt.outcome !== null || replicas.indexOf(client) < replicas.indexOf(fanOut?.lastAsked ?? '');
  return clientRule(attempt, { read: majority, write: majority }, hasAskedItself);
};

/** The client is the coordinator. */
function clientRule(
  attempt: Attempt,
  needs: Parameters<typeof replicaQuorum>[1],
  hasAskedItself: boolean,
): Rule {
  const { progress, probe } = attempt;
  const own = { ...attempt, progress: { ...progress, server: progress.client } };
  const quorum = replicaQuorum(own, needs);
  return quorumRule(own, {
    ...quorum,
    countsItself: quorum.countsItself && hasAskedItself && probe.isRunning(progress.client),
  });
}

export const couchdb: RuleFinder = (attempt) => {
  const { options, probe, outcome } = attempt;
  if (probe.knobs['mode'] === 'peers') return localRule(attempt);
  const { length } = replicasOf(attempt);
  const { r = majorityOf(length), w = majorityOf(length) } = options;
  const quorum = replicaQuorum(attempt, { read: Math.min(Number(r), length), write: Number(w) });
  // It answers even without its quorum, once no more replies can come.
  const count = answerCount(attempt, quorum);
  const isShort =
    outcome?.class === 'ok' &&
    (quorum.step === 'write' ? outcome.result.status === 202 : count.have < count.needed);
  return isShort ? count : orDisagreement(attempt, quorumRule(attempt, quorum));
};
