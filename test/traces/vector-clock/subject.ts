import { resolveKnobs } from '#shared/systems/system.ts';
import { vectorClock } from '#shared/systems/textbook/vector-clock.ts';
import type { TraceSubject } from '../../support/trace.ts';

/** The textbook's AP store with vector clocks. */
export const subject: TraceSubject = {
  protocol: vectorClock.protocol,
  driver: vectorClock.driver,
  knobs: resolveKnobs(vectorClock, {}, 2),
};
