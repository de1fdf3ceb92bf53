import { mongoDriver } from './driver.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors of MongoDB's server and its Node.js driver, verbatim, each with its cause. Class `fail` means that the
 * operation definitely had no effect, and `info` that it may have taken effect. The class listed is the usual one:
 * `fail` in driver-operations.ts decides it for each operation.
 */
export const MONGODB_ERRORS: readonly ErrorEntry[] = [
  {
    error: 'Server selection timed out after 30000 ms',
    when: 'No suitable server was found in time: for a write, no primary.',
    class: 'fail',
  },
  {
    error: 'Server selection timed out after 30000 ms',
    when: 'No primary was found for the retry of a write. The first attempt may have taken effect.',
    class: 'info',
  },
  {
    error: 'connection <monitor> to n2:27017 timed out',
    when: 'No suitable server was found, and the driver reports a member that has not answered its monitor for 40 seconds.',
    class: 'fail',
  },
  {
    error: "Socket 'connect' timed out after 30000ms (connectTimeoutMS: 30000)",
    when: 'No suitable server was found, and the monitor then failed to reconnect to a member for 30 seconds.',
    class: 'fail',
  },
  {
    error: 'connect ECONNREFUSED n2:27017',
    when: 'No suitable server was found, and a member’s process is down.',
    class: 'fail',
  },
  {
    error: 'Primary stepped down while waiting for replication',
    when: 'The primary had the write and stepped down while waiting for replication (code 189).',
    class: 'info',
  },
  {
    error: 'waiting for replication timed out',
    when: 'wtimeout expired (code 64). The primary keeps the write.',
    class: 'info',
  },
  {
    error: 'Not enough data-bearing nodes',
    when: 'w exceeds the number of data-bearing members (code 100). The primary still has the write.',
    class: 'info',
  },
  {
    error: 'not primary',
    when: 'The write and its retry both reached a member that is not primary (code 10107).',
    class: 'fail',
  },
  {
    error: 'not primary and secondaryOk=false',
    when: 'A primary read reached a member that is not primary (code 13435).',
    class: 'fail',
  },
  {
    error: 'not primary or secondary; cannot currently read from this replSet member',
    when: 'The member is in rollback or initial sync (code 13436).',
    class: 'fail',
  },
  {
    error: 'cannot satisfy linearizable read concern on non-primary node',
    when: 'A linearizable read was sent to a secondary (code 10107).',
    class: 'fail',
  },
  {
    error: 'operation exceeded time limit',
    when: 'maxTimeMS expired while a linearizable read waited for a majority, or a causal read waited for the member to catch up (code 50).',
    class: 'fail',
  },
  {
    error: 'afterClusterTime field can be set only if level is equal to majority, local, or snapshot',
    when: 'A read in a causal session with readConcern available or linearizable (code 72).',
    class: 'fail',
  },
  {
    error: 'Connection to n2:27017 interrupted due to server monitor timeout',
    when: 'The member has not answered its monitor for 40 seconds, and a retry also failed.',
    class: 'info',
  },
  {
    error: 'connection 1 to n2:27017 closed',
    when: 'The member’s process died during the operation.',
    class: 'info',
  },
  {
    error:
      'Plan executor error during findAndModify :: caused by :: E11000 duplicate key error collection: test.class index: _id_ dup key: { _id: "x" }',
    when: 'A write that expected no document under the key found one (code 11000). Like a success, this is reported only after the wait for the write concern.',
    class: 'fail',
  },
  {
    error: `Plan executor error during findAndModify :: caused by :: Cannot apply $inc to a value of non-numeric type. {_id: "x"} has the field 'value' of non-numeric type string`,
    when: 'The stored value cannot be incremented (code 14).',
    class: 'fail',
  },
  {
    error: `Plan executor error during update :: caused by :: The field 'value' must be an array but is of type string in document {_id: "x"}`,
    when: 'The stored value is not a list to append to (code 2).',
    class: 'fail',
  },
  {
    error:
      "Plan executor error during update :: caused by :: Cannot apply $addToSet to non-array field. Field named 'value' has non-array type string",
    when: 'The stored value is not a set to add to (code 2).',
    class: 'fail',
  },
  {
    error: 'Plan executor error during update :: caused by :: Cannot apply $pull to a non-array value',
    when: 'The stored value is not a set to remove from (code 2).',
    class: 'fail',
  },
  {
    error:
      'New config is rejected :: caused by :: Current config with {version: 2, term: 1} has not yet propagated to a majority of nodes :: caused by :: Primary stepped down while waiting for replication',
    when: 'The primary stepped down while the change waited for the previous one to reach a majority (code 10107).',
    class: 'fail',
  },
  {
    error:
      'New replica set configuration version and term must be greater than old, but {version: 3, term: 1} is not greater than {version: 3, term: 1} for replica set rs0',
    when: 'Another configuration was installed, possibly by the primary itself, while the change waited for the previous one (code 103).',
    class: 'fail',
  },
  {
    error:
      'Quorum check failed because not enough voting nodes responded; required 2 but only the following 1 voting nodes responded: n1:27017',
    when: 'The primary cannot reach a majority of the new configuration’s voters (code 74).',
    class: 'fail',
  },
  {
    error:
      'No host described in new configuration with {version: 2, term: 1} for replica set rs0 maps to this node',
    when: 'The primary cannot remove itself: it must step down first (code 74).',
    class: 'fail',
  },
  {
    error: 'Replica set configuration contains 8 voting members, but must be at least 1 and no more than 7',
    when: 'An eighth voter cannot join; it can with votes: 0 (code 103).',
    class: 'fail',
  },
  {
    error:
      'Found two member configurations with same host field, members.0.host == members.3.host == n1:27017',
    when: 'The joining node is already a member (code 103).',
    class: 'fail',
  },
  {
    error: `Couldn't find n4:27017 in [{"_id":0,"host":"n1:27017"},{"_id":1,"host":"n2:27017"},{"_id":2,"host":"n3:27017"}]. Is n4:27017 a member of this replset?`,
    when: 'The node to remove is not a member: rs.remove() does not find it.',
    class: 'fail',
  },
  {
    error:
      'New config is rejected :: caused by :: replSetReconfig should only be run on a writable PRIMARY. Current state SECONDARY;',
    when: 'The member that received the request is no longer primary (code 10107).',
    class: 'fail',
  },
  {
    error:
      'Reconfig finished but failed to propagate to a majority :: caused by :: Current config with {version: 2, term: 1} has not yet propagated to a majority of nodes :: caused by :: Primary stepped down while waiting for replication',
    when: 'The primary stepped down before a majority had the configuration (code 189).',
    class: 'info',
  },
  { error: mongoDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
  { error: mongoDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
];
