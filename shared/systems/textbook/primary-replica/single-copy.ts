import { CLIENT_ERRORS, primaryDriver } from './driver.ts';
import { single } from './replica.ts';
import { ERRORS } from './writes.ts';
import type { SideMember, SideStatus, RunnableSystem } from '../../system.ts';

/**
 * A "CA" system in the CAP theorem's terms: one machine holds the data, with no replicas to disagree or to fail over
 * to. It runs the primary-backup protocol of replica.ts, with the first node as a primary that has no replicas.
 */
export const singleCopy: RunnableSystem = {
  id: 'single-copy',
  family: 'textbook',
  title: 'Textbook: a single copy ("CA")',
  summary:
    'The first node stores all data, and the others send it their requests. A node that cannot reach it is unavailable.',
  label: 'CA, which holds only without partitions',
  pacelc: 'No replicas, so no trade-off to choose; unavailable across a partition',
  protocol: single,
  driver: primaryDriver,
  hasLeader: false,
  knobs: [],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append'],
  options: [],
  errors: [
    {
      error: ERRORS['wrong type'],
      when: 'The value has the wrong type, such as an increment of a set.',
      class: 'fail',
    },
    {
      error: ERRORS['not an integer'],
      when: 'An increment of a value that is not a whole number.',
      class: 'fail',
    },
    {
      error: CLIENT_ERRORS.noAnswer,
      when: 'The node with the data did not respond for 5 seconds. A read has had no effect.',
      class: 'info',
    },
    {
      error: CLIENT_ERRORS.lost,
      when: 'The node with the data crashed or is down. A read has had no effect.',
      class: 'info',
    },
    { error: primaryDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    { error: primaryDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
  ],
  refuseKnobs: () => null,
  judge,
};

function judge(members: readonly SideMember[]): SideStatus {
  const owner = members.find(({ view }) => view.role === 'primary');
  if (owner === undefined)
    return { state: 'down', leader: null, text: 'The data is unreachable: all requests fail.' };
  return { state: 'serving', leader: null, text: `${owner.node} has the data and serves every node here.` };
}
