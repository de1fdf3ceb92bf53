import { quorum } from '#shared/systems/textbook/quorum.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import type { TraceSubject } from '../../support/trace.ts';

/** The textbook's majority quorum. The first three nodes keep everything. */
export const subject: TraceSubject = {
  protocol: quorum.protocol,
  driver: quorum.driver,
  knobs: resolveKnobs(quorum, {}, 4),
};
