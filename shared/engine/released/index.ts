// Generated from registry.json by `npm run release`. Do not edit.
import type { Engine as Engine5 } from './5.d.ts';
import type { Engine as Engine6 } from './6.d.ts';
import type { Engine as Engine7 } from './7.d.ts';
import type { Engine as Engine8 } from './8.d.ts';
import type { Engine as Engine9 } from './9.d.ts';
import type { Engine as Engine10 } from './10.d.ts';
import type { Engine as Engine11 } from './11.d.ts';
import type { Engine as Engine12 } from './12.d.ts';

/** The released engines. Each is frozen as `client/public/engines/NUMBER.js`. */
export const RELEASED: readonly number[] = [5, 6, 7, 8, 9, 10, 11, 12];

/** A released engine, as its file exports it. */
export type Released = Engine5 | Engine6 | Engine7 | Engine8 | Engine9 | Engine10 | Engine11 | Engine12;
