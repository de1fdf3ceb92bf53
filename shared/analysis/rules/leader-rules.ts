import { isRefusedUpFront } from '../../describe/failure.ts';
import {
  actingLeader,
  answerCount,
  consensusRule,
  errorOf,
  isWriting,
  leaderlessRule,
  logRule,
  quorumRule,
  roleRule,
  type Attempt,
  type RuleFinder,
} from './forms.ts';
import { majorityOf, type Rule } from './model.ts';

/* The rules of the systems in which one node takes a key's writes. */

export const etcd: RuleFinder = (attempt) => {
  const { request, options, probe, progress } = attempt;
  if (request.kind !== 'read') return consensusRule(attempt);
  if (options['consistency'] === 'serializable') return roleRule(attempt, 'own-copy', progress.server);
  const leader = actingLeader(attempt);
  const hasLease = leader !== null && probe.knobs['readMode'] === 'lease';
  return hasLease ? roleRule(attempt, 'leaseholder', leader) : consensusRule(attempt);
};

export const zookeeper: RuleFinder = (attempt) => {
  const { request, options, progress, isServed } = attempt;
  const { server, leader, fanOut } = progress;
  if (errorOf(attempt).includes('Not a read-only call'))
    return { kind: 'state', state: 'read-only', node: server };
  // With a leader in reach, only a client without a connection sends nothing.
  const isReconnecting =
    !isServed &&
    attempt.obstacle?.kind === 'leader-not-found' &&
    attempt.probe.status(server).leader !== null;
  if (isReconnecting) return { kind: 'state', state: 'reconnecting', node: progress.client };
  if (isWriting(attempt) || fanOut?.word === 'write') return consensusRule(attempt);
  if (!isServed) return leaderlessRule(attempt);
  if (options['sync'] === true || request.kind === 'sync')
    return roleRule(attempt, 'leader', actingLeader(attempt) ?? undefined);
  // A read involves the leader only while its client opens a session.
  return roleRule(attempt, leader !== null && leader !== server ? 'session' : 'own-copy', server);
};

export const mongodb: RuleFinder = (attempt) => {
  const { options, probe, progress, isServed } = attempt;
  const { readConcern, readPreference = 'primary' } = options;
  const primary = actingLeader(attempt);
  const withData = (nodes: readonly string[]): string[] => nodes.filter((node) => probe.keepsCopies(node));
  if (errorOf(attempt) === 'Not enough data-bearing nodes')
    return { kind: 'state', state: 'too-few-members', node: progress.server, needed: Number(options['w']) };
  if (!isWriting(attempt) && readConcern !== 'linearizable') {
    const role = readConcern === 'majority' ? 'committed-copy' : 'own-copy';
    const needsPrimary = !isServed && readPreference === 'primary';
    return needsPrimary ? leaderlessRule(attempt) : roleRule(attempt, role, progress.server);
  }
  if (primary === null) return leaderlessRule(attempt);
  const voters = probe.votersAt(primary);
  const [majority, dataVoters] = [majorityOf(voters.length), withData(voters)];
  // With too many arbiters, the implicit default write concern is 1.
  const { w = dataVoters.length < voters.length && dataVoters.length <= majority ? 1 : 'majority' } = options;
  const step = isWriting(attempt) ? 'commit' : 'confirm-leader';
  if (step === 'commit' && w === 1) return roleRule(attempt, 'first-copy', primary);
  return step === 'commit' && typeof w === 'number'
    ? logRule(attempt, { step, node: primary, needed: w }, withData(probe.nodes))
    : logRule(attempt, { step, node: primary, needed: Math.min(majority, dataVoters.length) }, dataVoters);
};

export const primaryReplica: RuleFinder = (attempt) => {
  const { options, probe, progress, isServed } = attempt;
  if (!isWriting(attempt) && options['from'] !== 'primary' && isServed)
    return roleRule(attempt, 'own-copy', progress.server);
  const primary = actingLeader(attempt);
  if (primary === null)
    return roleRule(
      attempt,
      'leader',
      attempt.obstacle?.server ?? attempt.obstacle?.leader ?? probe.leaders()[0],
    );
  const { mode, acks } = probe.knobs;
  const of = probe.nodes.length - 1;
  const needed = mode === 'synchronous' ? of : mode === 'asynchronous' ? 0 : Math.min(Number(acks), of);
  if (!isWriting(attempt)) return roleRule(attempt, 'leader', primary);
  if (needed === 0) return roleRule(attempt, 'first-copy', primary);
  if (isServed)
    return { kind: 'count', step: 'backups', node: primary, needed, of, have: needed, measure: 'enough' };
  if (progress.fanOut?.word === 'prepare')
    return quorumRule(attempt, { step: 'backups', needed, of, countsItself: false });
  const isRefused = attempt.outcome?.class === 'fail';
  return isRefused
    ? { kind: 'state', state: 'too-few-up', node: primary, needed }
    : roleRule(attempt, 'leader', primary);
};

export const redisCluster: RuleFinder = (attempt) => {
  const { options, obstacle, probe, progress, isServed } = attempt;
  const { client, server } = progress;
  const refusing = obstacle?.server ?? client;
  if (!isServed && obstacle?.kind === 'uncovered-slots') {
    const state = probe.knobs['requireFullCoverage'] === false ? 'presumed-minority' : 'uncovered-slots';
    return { kind: 'state', state, node: refusing };
  }
  if (!isServed && obstacle?.kind === 'no-majority') {
    const rule = leaderlessRule(attempt);
    return rule.kind === 'count' ? { ...rule, step: 'masters' } : rule;
  }
  if (isRefusedUpFront(errorOf(attempt)))
    return {
      kind: 'state',
      state: 'too-few-up',
      node: server,
      needed: Number(probe.knobs['minReplicasToWrite']),
    };
  if (!isWriting(attempt) && options['readonly'] === true) return roleRule(attempt, 'own-copy', server);
  if (obstacle?.kind === 'old-leader') return roleRule(attempt, 'master', obstacle.server);
  const master = probe.leads(server) ? server : (progress.leader ?? server);
  return waitRule(attempt) ?? roleRule(attempt, 'master', isServed ? master : keyServerOf(attempt));
};

/** The node to which the request's command went last. A client also asks other nodes where the key is. */
function keyServerOf({ progress: { fanOut, client }, probe }: Attempt): string | undefined {
  if (fanOut?.sender === client && !probe.leads(client)) return fanOut.lastAsked;
  return fanOut?.sender ?? (probe.leads(client) ? client : undefined);
}

/** Redis's WAIT, once the master has the write. */
function waitRule(attempt: Attempt): Rule | null {
  const { options, outcome, probe, progress } = attempt;
  const wait = options['wait'];
  const needed = typeof wait === 'object' ? Number(wait?.['replicas'] ?? 0) : 0;
  const { leader: node } = progress;
  if (needed === 0 || node === null || !isWriting(attempt)) return null;
  // The client sends WAIT only once it has the master's reply.
  if (outcome?.class !== 'ok' && !probe.reaches(progress.client, node, 'clients')) return null;
  const replicas = (probe.owners ?? []).filter((owner) => owner !== node);
  if (outcome?.class !== 'ok') {
    const rule = logRule(attempt, { step: 'backups', node, needed }, replicas);
    return rule.kind === 'count' ? rule : null;
  }
  const count = answerCount(attempt, { step: 'backups', needed, of: replicas.length, countsItself: false });
  return { ...count, node, have: outcome.result.replicas ?? count.have };
}
