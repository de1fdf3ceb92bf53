import { JOB_ERRORS } from './job-errors.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors that Voldemort's client throws and its tools print, with node names in place of node IDs. The
 * client's come from store/routed/action/*.java, store/bdb/BdbStorageEngine.java and
 * client/DefaultStoreClient.java. job-errors.ts has the sources of the tools' errors.
 */
export const voldemortErrors: readonly ErrorEntry[] = [
  {
    error:
      'Only 1 nodes up in preference list, but 2 required. Replication set: [n1, n2, n3]Nodes down: [n2, n3]',
    when: 'The client has marked too many of the key’s owners as down, and sends nothing.',
    class: 'fail',
  },
  {
    error:
      'Only 1 nodes up in preference list, but 2 required. Replication set: [n1, n2, n3]Nodes down: [n2, n3]',
    when: 'The client has marked too many owners as down, but a server may have accepted the write before the client learned of a new cluster.xml.',
    class: 'info',
  },
  {
    error: '2 gets required, but only 1 succeeded',
    when: 'Too few owners answered a read, including the read that precedes a write.',
    class: 'fail',
  },
  {
    error: '2 puts required, but only 1 succeeded',
    when: 'Too few owners accepted a write. Those that did keep it, and read repair spreads it.',
    class: 'info',
  },
  {
    error: '2 deletes required, but only 1 succeeded',
    when: 'Too few owners acknowledged a delete.',
    class: 'info',
  },
  {
    error: 'No master node succeeded!',
    when: 'No owner acknowledged a write, but one may have applied it.',
    class: 'info',
  },
  {
    error:
      'Key 6f72646572 version(n1:1) ts:1000 is obsolete, it is no greater than the current version of version(n1:1, n2:1) ts:2000.',
    when: 'ObsoleteVersionException: the key, shown in hexadecimal, has been written since it was read.',
    class: 'fail',
  },
  {
    error:
      'Key 6f72646572 version(n2:1) ts:1000 is obsolete, it is no greater than the current version of version(n1:1, n2:1) ts:2000.',
    when: 'ObsoleteVersionException, after another owner failed to respond. That owner may have applied the write.',
    class: 'info',
  },
  {
    error:
      'Unresolved versions returned from get(order) = [[milk, version(n1:1) ts:1000], [tea, version(n2:1) ts:2000]]',
    when: 'InconsistentDataException: the resolver left several versions, but the client needs one.',
    class: 'fail',
  },
  {
    error: '3 metadata refresh attempts failed.',
    when: 'The servers disagree on cluster.xml: three times a server denied owning the key, and each time the client reloaded the file.',
    class: 'fail',
  },
  {
    error: '3 metadata refresh attempts failed.',
    when: 'The servers disagree on cluster.xml, and one may already have applied the write.',
    class: 'info',
  },
  {
    error: JOB_ERRORS.noServers,
    when: "BootstrapFailureException: a server reported that the client's cluster.xml is out of date, and no server with a newer one responds. Also applies to join and leave.",
    class: 'fail',
  },
  {
    error: JOB_ERRORS.noServers,
    when: 'The servers disagree on cluster.xml, and one may already have applied the write.',
    class: 'info',
  },
  {
    error: JOB_ERRORS.silent('n1'),
    when: 'join, leave: a server did not return its cluster.xml within a minute. Nothing was changed.',
    class: 'fail',
  },
  {
    error: JOB_ERRORS.check,
    when: 'join, leave: the servers have different cluster.xml files, because an earlier change failed halfway. Nothing was changed.',
    class: 'fail',
  },
  {
    error: JOB_ERRORS.busy('n1'),
    when: 'join, leave: a server still has partitions to fetch, because another change is in progress or has failed. Nothing was changed.',
    class: 'fail',
  },
  { error: JOB_ERRORS.member('n1'), when: 'join: the node has already joined.', class: 'fail' },
  {
    error: JOB_ERRORS.stranger('n1'),
    when: 'leave: the node has already left, or never joined.',
    class: 'fail',
  },
  {
    error: JOB_ERRORS.tooFew(2, 3),
    when: 'leave: fewer nodes than replicas would remain.',
    class: 'fail',
  },
  {
    error: JOB_ERRORS.unreachable('n1'),
    when: 'join, leave: a server did not accept a cluster.xml that adds or removes the node, or did not carry out the command. Reachable servers that had accepted it roll back.',
    class: 'info',
  },
  {
    error: JOB_ERRORS.change(0, 'n1'),
    when: 'join, leave: a server did not switch with the others. Reachable servers that had switched roll back.',
    class: 'info',
  },
  {
    error: JOB_ERRORS.tasks(0, [{ stealer: 'n2', donor: 'n1', partitions: [] }]),
    when: 'join, leave: partitions could not be fetched. Reachable servers roll back to the previous cluster.xml, and those that were fetching stay in the rebalancing state.',
    class: 'info',
  },
  { error: 'Connection refused', when: 'The node is down.', class: 'fail' },
  { error: 'Connection reset', when: 'The node crashed during the operation.', class: 'info' },
];
