import { CANNOT_GUARANTEE, quorumStoreDriver } from './quorum-driver.ts';
import { quorumStore } from './quorum-replica.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Knobs, SideMember, SideStatus, RunnableSystem } from '../system.ts';

const TEXTBOOK = 'the textbook code';

/** A CP store of twenty lines, as introductions to the CAP theorem write it. docs/reference/systems/quorum.md has the code in words. */
export const quorum: RunnableSystem = {
  id: 'quorum',
  family: 'textbook',
  title: 'Textbook: majority quorum',
  summary:
    'A CP store as textbooks draw it: a write or read counts if a majority of N nodes took part, and is an error otherwise. Textbooks leave out that a write which ended in an error may still be read later, that W + R > N alone is not linearizable, and that nodes which missed a write never catch up.',
  label: 'CP',
  pacelc: 'PC/EC: every operation visits all N nodes, one after the other.',
  protocol: quorumStore,
  driver: quorumStoreDriver,
  hasLeader: false,
  knobs: [
    {
      name: 'replicationFactor',
      text: 'N: how many nodes, the first of the cluster, keep everything. A majority of them must answer.',
      source: `${TEXTBOOK}: replication_factor=3`,
      kind: 'integer',
      default: 3,
      min: 1,
      max: 300,
      unit: 'nodes',
    },
    {
      name: 'timeoutMs',
      text: 'How long the client waits for each node before it goes on to the next.',
      source: `${TEXTBOOK}: timeout=1000ms`,
      kind: 'integer',
      default: 1000,
      min: 10,
      max: 60_000,
      unit: 'ms',
    },
    {
      name: 'versions',
      text: 'writer: the writer numbers versions, after it has asked a majority for the latest. node: each node numbers its own, and then acknowledged writes get lost.',
      source: `${TEXTBOOK} does not say; its node.write(key, value) suggests each node`,
      kind: 'choice',
      default: 'writer',
      choices: ['writer', 'node'],
    },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'increment'],
  options: [],
  errors: [
    {
      error: CANNOT_GUARANTEE,
      when: 'A write was sent to all N nodes, and fewer than a majority confirmed it. Those that have it keep it.',
      class: 'info',
    },
    {
      error: CANNOT_GUARANTEE,
      when: 'Fewer than a majority have answered a read, or told the writer their versions.',
      class: 'fail',
    },
    { error: quorumStoreDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    {
      error: quorumStoreDriver.interrupted,
      when: 'The node crashed while it worked on the operation.',
      class: 'info',
    },
  ],
  refuseKnobs({ replicationFactor }, nodes) {
    if (Number(replicationFactor) <= nodes) return null;
    return `replicationFactor: ${String(replicationFactor)} is more than the number of nodes, ${nodes}`;
  },
  judge,
  voters: replicasOf,
};

function replicasOf(nodes: readonly NodeId[], knobs: Knobs): readonly NodeId[] {
  return nodes.slice(0, Number(knobs['replicationFactor']));
}

function judge(members: readonly SideMember[], nodes: readonly NodeId[], knobs: Knobs): SideStatus {
  const replicas = replicasOf(nodes, knobs);
  const majority = Math.floor(replicas.length / 2) + 1;
  const here = members.filter(({ node }) => replicas.includes(node)).length;
  if (members.length === 0) return { state: 'down', leader: null, text: 'No node is running here.' };
  const count = `${here} of the ${replicas.length} nodes that keep the data`;
  return here >= majority
    ? { state: 'quorum', leader: null, text: `${count}: a majority. Reads and writes are accepted.` }
    : { state: 'no-quorum', leader: null, text: `${count}: no majority (${majority} needed).` };
}
