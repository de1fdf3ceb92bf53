import { judgePlans } from './canvas/regions/judge-plans.ts';
import { judgeRound } from './plain/judge-round.ts';
import { replayReads } from './reads/replay.ts';
import { replayErrands } from './shop/replay.ts';

/** The boards' tasks for the server's job pool: pure functions on plain data. Pages must not import them. */
export const BOARD_JOBS = { judgePlans, judgeRound, replayErrands, replayReads };
