import { auditDisks } from '#shared/sim/audit.ts';

/** A prime, so that no rhythm of timers keeps one kind of input from ever being looked at. */
export const AUDITED_INPUTS = 7;

/** In every test that simulates anything. */
auditDisks(AUDITED_INPUTS);
