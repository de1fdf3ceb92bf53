import { lookUp } from '../../base/table.ts';
import { strokeRuleOf } from '../../boards/canvas/stroke-rule.ts';
import type { SystemId } from '../../describe/system-id.ts';
import type { Plan } from '../../engine/api.ts';
import type { OperationKind } from '../../sim/operation.ts';
import type { Knobs } from '../../systems/system.ts';

/** How a system behaves in a partition, in words from which a student can predict it. */
export type Rules = {
  /** What a write needs. */
  readonly write: string;
  /** What else a student must be told: where the voters, a key's replicas, its owner or the primary are. */
  readonly dependsOn: 'nothing' | 'majority' | 'replicas' | 'owner' | 'primary';
  /** What happens when differing copies meet; null where a key has only one. */
  readonly heal: string | null;
};

const LOCAL = { write: 'A node confirms a write without asking any other.', dependsOn: 'nothing' } as const;
const MAJORITY = { write: 'A write needs a majority of the nodes.', dependsOn: 'majority' } as const;
const OWNER = {
  write: 'A write must reach the node that serves its key.',
  dependsOn: 'owner',
  heal: null,
} as const;
const LEADER_LOG = 'Every node follows the leader’s log.';
const TIMESTAMPS = 'When two versions meet, the later timestamp wins.';
const VECTOR_CLOCKS = 'A version replaces another only if its vector clock shows that it has seen it.';

const replicasNeeded = (count: unknown): Omit<Rules, 'heal'> => ({
  write: `A write needs ${String(count)} of its key’s replicas.`,
  dependsOn: 'replicas',
});

function resolverRule({ resolver }: Knobs): string {
  if (resolver === 'union') return 'A client that reads concurrent versions merges their items.';
  return resolver === 'siblings' ? VECTOR_CLOCKS : `${VECTOR_CLOCKS} Readers pick the latest timestamp.`;
}

function primaryRule({ mode, acks, failover }: Knobs): string {
  const replicas = mode === 'synchronous' ? 'all' : String(acks);
  const needed = mode === 'asynchronous' ? 'only the primary' : `the primary and ${replicas} of its replicas`;
  return `A write needs ${needed}. Failover is ${String(failover)}.`;
}

const RULES: Readonly<Record<SystemId, (knobs: Knobs) => Rules>> = {
  etcd: ({ hubs = 0 }) => ({
    ...MAJORITY,
    ...(hubs !== 0 && {
      write: 'A write needs a majority of the members. The other nodes only cache their data.',
    }),
    heal: LEADER_LOG,
  }),
  zookeeper: () => ({ ...MAJORITY, heal: LEADER_LOG }),
  mongodb: () => ({
    write: 'By default, a write needs a majority of the voting nodes.',
    dependsOn: 'majority',
    heal: 'Every node follows the primary’s log, and rolls back what is not in it.',
  }),
  quorum: () => ({
    write: 'Only some nodes store the data and vote. A write needs a majority of them.',
    dependsOn: 'majority',
    heal: 'Nobody resends a write to a node that missed it.',
  }),
  dynamo: (knobs) => ({
    ...(knobs['sloppy'] === true
      ? {
          write: `A write needs any ${String(knobs['w'])} of the nodes (a sloppy quorum).`,
          dependsOn: 'nothing',
        }
      : replicasNeeded(knobs['w'])),
    heal: resolverRule(knobs),
  }),
  dynamodb: ({ mode }) =>
    mode === 'global-eventual'
      ? { write: 'Each Region confirms a write on its own.', dependsOn: 'nothing', heal: TIMESTAMPS }
      : { ...replicasNeeded('a majority'), heal: 'Every replica follows its leader’s log.' },
  cassandra: ({ consistency }) => ({
    write: `A write needs as many of its key’s replicas as its consistency level says, here ${String(consistency)}.`,
    dependsOn: 'replicas',
    heal: 'In each column the later timestamp wins, and each item of a collection has its own timestamp.',
  }),
  riak: ({ allowMult }) => ({
    write:
      'A write needs a majority of its key’s replicas. Others stand in for missing ones only after about a minute.',
    dependsOn: 'replicas',
    heal: `${allowMult === true ? VECTOR_CLOCKS : TIMESTAMPS} Sets and counters are CRDTs, which merge.`,
  }),
  voldemort: (knobs) => ({ ...replicasNeeded(knobs['requiredWrites']), heal: resolverRule(knobs) }),
  couchdb: ({ mode }) => ({
    ...(mode === 'peers' ? LOCAL : replicasNeeded('one')),
    heal: 'Edits that have not seen each other become branches of the document’s revision tree.',
  }),
  'redis-cluster': () => ({ ...OWNER, heal: 'Every replica copies its current master.' }),
  hbase: () => ({ ...OWNER, write: `${OWNER.write} That node must also reach the replicas of its log.` }),
  'single-copy': () => OWNER,
  'two-phase-commit': () => ({
    ...OWNER,
    write: 'A write must reach the node of every key that it changes.',
  }),
  lease: () => OWNER,
  'primary-replica': (knobs) => ({
    write: primaryRule(knobs),
    dependsOn: 'primary',
    heal: 'Every replica copies the current primary.',
  }),
  'last-write-wins': () => ({ ...LOCAL, heal: TIMESTAMPS }),
  'vector-clock': () => ({ ...LOCAL, heal: VECTOR_CLOCKS }),
  outbox: () => ({
    ...LOCAL,
    heal: 'Every node applies the others’ changes in the order in which they arrive.',
  }),
  'box-office': ({ prefers }) => ({
    ...(prefers === 'consistency'
      ? { write: 'Selling a seat needs a majority of the nodes. Other writes do not.', dependsOn: 'majority' }
      : { write: 'A node confirms a write unless another node objects.', dependsOn: 'nothing' }),
    heal: 'The nodes exchange what they missed, and each keeps one version of a key.',
  }),
};

/** Applications build these requests from a read and a conditional write. */
const CONDITIONAL_KINDS: readonly OperationKind[] = ['reserve', 'checkout', 'lock', 'transfer'];

/** Null for a student's program, and for a cluster of several stores. */
export function rulesOf(plan: Plan): Rules | null {
  const { system, knobs, workload } = plan;
  const rules = system.systemFor === undefined ? lookUp(RULES, system.id)?.(knobs) : undefined;
  if (rules === undefined) return null;
  const mainWrite = workload.offers.find(({ kind }) => kind !== 'read');
  const conditional =
    mainWrite !== undefined && CONDITIONAL_KINDS.includes(mainWrite.kind) ? strokeRuleOf(plan) : null;
  if (conditional?.write !== 'lightweight-transaction' || conditional.needs.kind !== 'copies') return rules;
  const write = `A write here is a lightweight transaction, which needs ${conditional.needs.count} of its key’s replicas.`;
  return { ...rules, write };
}
