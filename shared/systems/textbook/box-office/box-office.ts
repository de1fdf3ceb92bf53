// A ticket office whose nodes all sell the same seats. Start at replica.ts. sales.ts holds and sells seats,
// replication.ts sends the results to the other nodes, conflicts.ts resolves double bookings, driver.ts is the client.

import { STORE_ERRORS } from '../../common/store-descriptions.ts';
import type { RunnableSystem } from '../../system.ts';
import { boxOfficeDriver } from './driver.ts';
import { ERRORS, takenBy } from './errors.ts';
import { boxOfficeProtocol } from './replica.ts';
import { MERGE_MODES, SALE_RULES } from './types.ts';

/** A system in which the CAP choice is made separately for every request. */
export const boxOffice: RunnableSystem = {
  id: 'box-office',
  family: 'textbook',
  title: 'Textbook: box office',
  summary:
    'Every node sells the same seats. It asks the others to hold a seat, and if too few answer it must choose: refuse the customer, or risk selling the seat twice.',
  label: 'CP or AP for sales, as each node chooses',
  pacelc:
    'PC/EC or PA/EC for sales, which wait half a second for the other nodes. Reads and other writes are local.',
  protocol: boxOfficeProtocol,
  driver: boxOfficeDriver,
  hasLeader: false,
  knobs: [
    {
      kind: 'choice',
      name: 'prefers',
      text: 'The rule for a sale. With consistency a node sells only if a majority holds the seat; with availability also if no node has objected.',
      source: 'our own choice',
      default: 'consistency',
      choices: ['consistency', 'availability'],
    },
    {
      kind: 'choice',
      name: 'waits',
      text: 'When a node that cannot sell asks again instead of refusing: never, if the seat is held for another customer, or also if some nodes are silent.',
      source: 'our own choice',
      default: 'never',
      choices: ['never', 'for-holds', 'for-answers'],
    },
  ],
  decisions: [
    { kind: 'serve', text: 'Sell a seat, refuse the customer, or wait for the silent nodes.' },
    { kind: 'merge', text: 'Keep one of two sales of the same seat.' },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'increment', 'append', 'reserve'],
  options: [
    {
      kind: 'choice',
      name: 'rule',
      kinds: ['reserve'],
      choices: SALE_RULES,
      default: null,
      text: 'Prescribes the rule for this sale, even by hand: sell with a majority, also if no node objects, or only if all agree.',
    },
    {
      kind: 'choice',
      name: 'merge',
      kinds: ['reserve'],
      choices: MERGE_MODES,
      default: 'ask-once',
      text: 'By hand, if the seat is sold twice: whether each node is asked who keeps it once, until the copies agree, or not at all.',
    },
  ],
  errors: [
    { error: takenBy('Ada'), when: 'A node knows that the seat is sold.', class: 'fail' },
    { error: ERRORS.held, when: 'Another customer is buying the same seat.', class: 'fail' },
    { error: ERRORS.unconfirmed, when: 'The node did not sell, although no node objected.', class: 'fail' },
    { error: STORE_ERRORS['wrong type'], when: 'An increment of a set, say.', class: 'fail' },
    { error: STORE_ERRORS['not an integer'], when: 'The value is not a whole number.', class: 'fail' },
    { error: boxOfficeDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    { error: boxOfficeDriver.interrupted, when: 'The node crashed while a customer waited.', class: 'info' },
  ],
  refuseKnobs: () => null,
  judge(members, nodes, knobs) {
    if (members.length === 0) return { state: 'down', leader: null, text: 'No node is running here.' };
    if (2 * members.length > nodes.length || knobs['prefers'] === 'availability') {
      return { state: 'serving', leader: null, text: 'These nodes sell seats.' };
    }
    const text = 'No majority: by the rule these nodes refuse to sell. Reads and other writes still work.';
    return { state: 'no-quorum', leader: null, text };
  },
};
