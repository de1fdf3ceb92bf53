import { jedisDriver } from './driver.ts';
import { JEDIS_ERRORS } from './jedis-client.ts';
import { IO_ERROR } from './migrate.ts';
import { TOOL_ERRORS } from './redis-cli.ts';
import { CHECK_ERRORS } from './redis-cli-check.ts';
import { FIX_ERRORS } from './redis-cli-fix.ts';
import { PLAN_ERRORS } from './redis-cli-plan.ts';
import { UNBLOCKED } from './replication.ts';
import { REFUSALS } from './serve.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors of Redis, Jedis and redis-cli's cluster manager, verbatim. `…` stands for names and numbers. Unless `when`
 * says otherwise, class `fail` means that the operation had no effect, and `info` that it may have had one. For a
 * client's command the class is the usual one: `isDoubtful` in jedis-client.ts can change it.
 */
export const REDIS_ERRORS: readonly ErrorEntry[] = [
  {
    error: REFUSALS.down,
    when: 'The node cannot reach a majority of the masters, or a slot has no working master and full coverage is required. After an unanswered attempt, the outcome is unknown.',
    class: 'fail',
  },
  {
    error: REFUSALS.readsOnly,
    when: 'A write while the cluster is down and only reads are allowed.',
    class: 'fail',
  },
  {
    error: REFUSALS.unassigned,
    when: 'The node knows no owner for the slot: it lost its disk, and with it its cluster membership.',
    class: 'fail',
  },
  {
    error: REFUSALS.fewReplicas,
    when: 'Fewer than min-replicas-to-write replicas were heard from within the maximum lag.',
    class: 'fail',
  },
  {
    error: REFUSALS.replica,
    when: 'The slot’s owner is a replica: a fix assigned it the slot after a failover or reshard had demoted it.',
    class: 'fail',
  },
  {
    error: REFUSALS['wrong type'],
    when: 'The key holds another type, such as a set instead of a counter.',
    class: 'fail',
  },
  {
    error: REFUSALS['not an integer'],
    when: 'An increment of a value that is not a whole number.',
    class: 'fail',
  },
  {
    error: JEDIS_ERRORS.deadline,
    when: 'The client tried for 10 seconds, and the master did not respond. A read has had no effect.',
    class: 'info',
  },
  {
    error: JEDIS_ERRORS.noAttempts,
    when: 'The client tried five times: the master is down, or the cluster has lost its address. A read has had no effect.',
    class: 'info',
  },
  {
    error: JEDIS_ERRORS.readTimeout,
    when: 'WAIT timed out. The master has the write.',
    class: 'info',
  },
  {
    error: JEDIS_ERRORS.endOfStream,
    when: 'The node crashed before responding.',
    class: 'info',
  },
  { error: UNBLOCKED, when: 'The master became a replica during WAIT.', class: 'info' },
  { error: jedisDriver.refused('…'), when: 'The node is down.', class: 'fail' },
  {
    error: `… ${PLAN_ERRORS.reshard}`,
    when: 'reshard: the preliminary check found one of the following problems.',
    class: 'fail',
  },
  {
    error: CHECK_ERRORS.disagree,
    when: 'join: the nodes do not yet agree on who owns which slots.',
    class: 'fail',
  },
  {
    error: `${CHECK_ERRORS.disagree} …`,
    when: 'join: the nodes do not yet agree on the slots, and one of the following also applies.',
    class: 'fail',
  },
  {
    error: '[WARNING] Node … has slots in … state ….',
    when: 'join: an earlier reshard was interrupted. A reshard with fix closes the slots.',
    class: 'fail',
  },
  {
    error: CHECK_ERRORS.uncovered,
    when: 'join: some slots have no owner, or their master is unreachable.',
    class: 'fail',
  },
  {
    error: PLAN_ERRORS.unknownTarget('…'),
    when: 'reshard: the target node is a replica or unknown.',
    class: 'fail',
  },
  { error: PLAN_ERRORS.sameNode, when: 'reshard: the node already owns the slot.', class: 'fail' },
  {
    error: FIX_ERRORS.cannotFix('…', '…', '…'),
    when: 'reshard with fix: several nodes claim to be migrating the slot.',
    class: 'fail',
  },
  {
    error: FIX_ERRORS.unreachable('…'),
    when: 'reshard with fix: some slots have no owner, and a master that may own them is unreachable.',
    class: 'fail',
  },
  {
    error: TOOL_ERRORS.moveSlot('…'),
    when: 'reshard: a node refused a CLUSTER SETSLOT. The slot stays open.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.moveSlot(IO_ERROR),
    when: 'reshard: the target did not answer MIGRATE within 60 seconds, during which the source served no clients. The slot stays open.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.moveSlot('ERR Target instance replied with error: …'),
    when: 'reshard: the target rejected a key. The slot stays open.',
    class: 'info',
  },
  {
    error: '*** Found … key(s) in both source node and target node having different values.',
    when: 'reshard: after a failover both nodes have the key.',
    class: 'info',
  },
  {
    error: PLAN_ERRORS.notEmptyNew('…'),
    when: 'join: the node already belongs to a cluster, or holds data.',
    class: 'fail',
  },
  {
    error: PLAN_ERRORS.noSuchNode('…'),
    when: 'leave: the cluster does not know the node, or it is down.',
    class: 'fail',
  },
  { error: PLAN_ERRORS.notEmpty('…'), when: 'leave: the node still owns slots.', class: 'fail' },
  {
    error: TOOL_ERRORS.replied('…', "ERR Can't forget my master!"),
    when: 'leave: one of the node’s replicas could not be reassigned.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.replied('…', 'ERR Unknown node …'),
    when: 'leave: a node has already forgotten the leaving node.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.replied('…', "ERR CLUSTER RESET can't be called with master nodes containing keys"),
    when: 'leave: the node still holds data.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.replied('…', 'ERR To set a master the node must be empty and without assigned slots.'),
    when: 'join as a replica, leave: the would-be replica owns slots again, or holds data.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.replied('…', 'ERR I can only replicate a master, not a replica.'),
    when: 'join as a replica, leave: the intended master has since become a replica.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.moveSlot('MOVED …'),
    when: 'reshard: the slot has since changed owner.',
    class: 'info',
  },
  {
    error: TOOL_ERRORS.replied('…', '…'),
    when: 'reshard with fix: a node rejected one of the commands. The slot may stay open.',
    class: 'info',
  },
  { error: TOOL_ERRORS.refused('…'), when: 'The first node that the tool contacts is down.', class: 'fail' },
  {
    error: TOOL_ERRORS.timedOut('…'),
    when: 'The first node that the tool contacts does not respond.',
    class: 'fail',
  },
  {
    error: `… ${TOOL_ERRORS.newNode('…')}`,
    when: 'join: the joining node is down or does not respond.',
    class: 'fail',
  },
  { error: TOOL_ERRORS.lost, when: 'A node died while the tool waited for its answer.', class: 'info' },
  { error: TOOL_ERRORS.silent, when: 'A node did not respond for 15 minutes.', class: 'info' },
];
