import { couchDriver } from './driver.ts';
import {
  BAD_REVISION,
  CONFLICT,
  DELETED,
  LAST_COPY,
  MISSING,
  NO_DATABASE,
  NO_SHARDS,
  NOBODY_READ,
  NOBODY_WROTE,
  NOT_A_LIST,
  NOT_IN_SYNC,
  READ_TIMED_OUT,
  SSH_TIMED_OUT,
  TARGET_REFUSED,
  TARGET_SILENT,
  TIMED_OUT,
} from './errors.ts';
import type { ErrorEntry } from '../system.ts';

/** The errors of CouchDB (chttpd.erl, fabric_doc_update.erl, fabric_doc_open.erl), its clients and admin script. */
export const COUCHDB_ERRORS: readonly ErrorEntry[] = [
  {
    error: CONFLICT,
    when: 'Every copy that responded has a newer revision than the write names. Conflicts elsewhere are not detected.',
    class: 'fail',
  },
  {
    error: CONFLICT,
    when: 'The copies that responded rejected the write, but another was lost before responding and may have accepted it.',
    class: 'info',
  },
  { error: MISSING, when: 'There is no such document, or no such revision.', class: 'fail' },
  { error: DELETED, when: 'The document is already deleted.', class: 'fail' },
  { error: BAD_REVISION, when: '`rev` is not a revision.', class: 'fail' },
  {
    error: READ_TIMED_OUT,
    when: 'A read reached no quorum within 60 s: a copy is silent but not yet known to be down.',
    class: 'fail',
  },
  {
    error: TARGET_SILENT('n1'),
    when: 'A requested replication cannot reach a target. Documents already sent are kept.',
    class: 'info',
  },
  {
    error: TARGET_REFUSED('n1'),
    when: 'A requested replication failed because the target is down.',
    class: 'info',
  },
  {
    error: NOBODY_READ,
    when: 'All copies of the document are unreachable, so it cannot be read.',
    class: 'fail',
  },
  {
    error: NOBODY_WROTE,
    when: 'All copies of the document are unreachable. Nothing was written.',
    class: 'fail',
  },
  {
    error: NOBODY_WROTE,
    when: 'No copy acknowledged a write before it was lost or 60 s passed.',
    class: 'info',
  },
  { error: NO_SHARDS, when: 'No copy of any shard can be reached from this node.', class: 'fail' },
  { error: NOT_A_LIST, when: 'An application adds to a document of another type.', class: 'fail' },
  {
    error: NO_DATABASE,
    when: 'The node is running but has not joined a cluster, or has only just learned of one.',
    class: 'fail',
  },
  {
    error: CONFLICT,
    when: 'join: the node is already a member or replication peer, and no shard remains to be moved to it.',
    class: 'fail',
  },
  {
    error: MISSING,
    when: 'leave: the node was never a member, is not running, or replicates to nobody.',
    class: 'fail',
  },
  { error: DELETED, when: 'leave: the node is no longer a member.', class: 'fail' },
  {
    error: LAST_COPY,
    when: 'leave: it has the only copy of a shard, and there is no other node.',
    class: 'fail',
  },
  {
    error: CONFLICT,
    when: 'join, leave: a change to the shard map was reverted, so somebody else is also changing it.',
    class: 'info',
  },
  {
    error: SSH_TIMED_OUT('n1'),
    when: 'join: the machine was unreachable for five minutes. Nothing was changed.',
    class: 'fail',
  },
  {
    error: TIMED_OUT,
    when: 'A node that the administrator needs was silent for five minutes. Completed steps are kept, and a retry resumes from there.',
    class: 'info',
  },
  {
    error: TIMED_OUT,
    when: 'A node that the administrator needs was silent for five minutes. Nothing was changed.',
    class: 'fail',
  },
  {
    error: NOT_IN_SYNC,
    when: 'For five minutes, a copy of a moved shard lacked data that others have, or a leaving server and one of its targets could not reach each other.',
    class: 'info',
  },
  {
    error: NOT_IN_SYNC,
    when: 'The copies did not catch up within five minutes. Nothing was changed.',
    class: 'fail',
  },
  {
    error: couchDriver.refused('n1'),
    when: 'The node is down, or CouchDB is not running on it: it is a spare or has left.',
    class: 'fail',
  },
  { error: couchDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
];
