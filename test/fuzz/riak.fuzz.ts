import { everyFourth, longFuzz } from '../support/long-fuzz.ts';
import { riakFuzz } from '../systems/riak/riak-fuzz.ts';
import { riakDownFuzz, riakForceFuzz, riakMembersFuzz } from '../systems/riak/riak-members-fuzz.ts';

/** Every settings' claims in turn, the defaults most often. */
const settings = [
  riakFuzz(),
  riakFuzz(),
  riakFuzz({ dvv: false }),
  riakFuzz({ allowMult: false }),
  riakFuzz({ allowMult: false, lastWriteWins: true }),
];

/** Runs with members that come and go, in half of which administrators do more than that. */
const members = [riakMembersFuzz(), riakDownFuzz(), riakMembersFuzz(), riakForceFuzz()];

longFuzz('Riak is safe and converges under faults', everyFourth(members, settings));
