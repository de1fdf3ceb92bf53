import { isUnmet, type Rule } from '#shared/analysis/rules/model.ts';
import { lookUp, type Table } from '#shared/base/table.ts';
import { isWrite, type OperationRecord } from '#shared/sim/operation.ts';
import { t } from './messages.ts';

type Explanation = { readonly term?: string; readonly detail: string };

/** A real system's own words for the steps that it has. `design` says how it works, before anything happens. */
export type SystemText = {
  readonly design?: string;
  readonly takeover?: Explanation;
  readonly standIn?: Explanation;
  readonly hints?: Explanation;
  readonly siblings?: Explanation;
  /** Why a request waits for an earlier one of its client, in a system where it must. */
  readonly queue?: string;
  /** Why a request can fail although its messages are only slow. */
  readonly slowFailure?: string;
  /** Why a participant has refused. Empty if that is not known. */
  readonly refusal?: (request: OperationRecord) => string;
  /** Why a request's options do not have the effect that their names suggest. Empty if they do. */
  readonly optionsNote?: (request: OperationRecord) => string;
  /** Why the system makes a request wait under a rule. Empty if the rule says it all. */
  readonly waits?: (rule: Rule, request: OperationRecord) => string;
};

function isReadWithoutLeader(rule: Rule, { kind }: OperationRecord): boolean {
  if (kind !== 'read') return false;
  if (rule.kind === 'count') return rule.step === 'majority';
  return rule.kind === 'role' ? rule.role === 'leader' : rule.state === 'out-of-touch';
}

/** Without it, a read seems to wait for nothing, because its own node has a copy. */
export function leaderReadText(rule: Rule, request: OperationRecord): string {
  return isReadWithoutLeader(rule, request) ? t('waits.leaderRead') : '';
}

function isRefusedForShortage(rule: Rule): boolean {
  return rule.kind === 'state' && rule.state === 'too-few-up';
}

function detectorText(rule: Rule): string {
  return isRefusedForShortage(rule) ? t('waits.detector') : '';
}

function voldemortWaitText(rule: Rule): string {
  if (rule.kind !== 'count') return detectorText(rule);
  if (!isUnmet(rule)) return t('waits.others');
  return rule.step === 'read' ? t('waits.nextReplica') : '';
}

function redisWaitText(rule: Rule): string {
  if (isRefusedForShortage(rule)) return t('waits.minReplicas');
  return rule.kind === 'role' && rule.role === 'master' && rule.stopped ? t('waits.failover') : '';
}

function zookeeperWaitText(rule: Rule, request: OperationRecord): string {
  if (request.kind === 'read' && request.options?.['sync'] === true) return t('waits.sync');
  return isReadWithoutLeader(rule, request) ? t('waits.zookeeper') : '';
}

function durableWritesText(request: OperationRecord): string {
  const { w, dw } = request.options ?? {};
  const setsOnlyOne = (w === undefined) !== (dw === undefined);
  return isWrite(request) && setsOnlyOne && (w ?? dw) !== 'all' ? t('options.dw') : '';
}

function hbaseWaitText(rule: Rule): string {
  if (rule.kind === 'state' && rule.state === 'not-located') return t('waits.lookup');
  if (rule.kind === 'state' && rule.state === 'unassigned') return t('waits.assignment');
  if (rule.kind !== 'role') return '';
  if (rule.role === 'logging-server') return t('waits.log');
  return rule.role === 'region-server' && rule.stopped ? t('waits.hbase') : '';
}

const withTakeover =
  (system: 'etcd' | 'zookeeper' | 'mongodb' | 'dynamodb' | 'redis-cluster' | 'hbase') => (): SystemText => ({
    design: t(`design.${system}`),
    takeover: { detail: t(`takeover.${system}`) },
  });

const withSloppyQuorum = (system: 'dynamo' | 'riak') => (): SystemText => ({
  design: t(`design.${system}`),
  standIn: { detail: t('sloppy.detail') },
  waits: detectorText,
  hints: { term: t('sloppy.term'), detail: t(`hints.${system}`) },
});

const withHints = (system: 'cassandra' | 'voldemort') => (): SystemText => ({
  design: t(`design.${system}`),
  hints: { detail: t(`hints.${system}`) },
  waits: detectorText,
});

const SYSTEM_TEXTS: Table<() => SystemText> = {
  etcd: withTakeover('etcd'),
  zookeeper: () => ({
    ...withTakeover('zookeeper')(),
    queue: t('queue.zookeeper'),
    waits: zookeeperWaitText,
  }),
  mongodb: withTakeover('mongodb'),
  dynamodb: () => ({ ...withTakeover('dynamodb')(), slowFailure: t('slowFailure') }),
  'redis-cluster': () => ({
    ...withTakeover('redis-cluster')(),
    waits: redisWaitText,
    slowFailure: t('slowFailure'),
  }),
  hbase: () => ({ ...withTakeover('hbase')(), waits: hbaseWaitText }),
  quorum: () => ({
    design: t('design.quorum'),
    waits: (rule) => (rule.kind === 'count' ? t('waits.quorum') : ''),
  }),
  dynamo: withSloppyQuorum('dynamo'),
  riak: () => ({ ...withSloppyQuorum('riak')(), optionsNote: durableWritesText }),
  cassandra: () => ({
    ...withHints('cassandra')(),
    refusal: ({ error }) => (error?.startsWith('CAS operation result') === true ? t('refusal.paxos') : ''),
  }),
  voldemort: () => ({
    ...withHints('voldemort')(),
    waits: voldemortWaitText,
  }),
  'two-phase-commit': () => ({
    refusal: ({ error }) => (error?.includes('NOWAIT') === true ? t('refusal.locked') : ''),
  }),
  couchdb: () => ({
    design: t('design.couchdb'),
    siblings: { term: t('revisions.term'), detail: t('revisions.detail') },
  }),
};

/** Empty for most textbook systems, which the general words fit. */
export function systemTextOf(system: string): SystemText {
  return lookUp(SYSTEM_TEXTS, system)?.() ?? {};
}
