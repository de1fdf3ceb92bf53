import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Engine } from '#shared/engine/api.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { writeFixture } from '../../../test/support/fixture-files.ts';
import { headerFor, recordingOf, recordSome, textOf } from '../../../test/support/recordings.ts';

/** Long enough for two checkpoints and what comes after them, virtual milliseconds. */
const UNTIL = 24_000;
const CHECKPOINT_EVERY = 10_000;

/** Records a run of every system, with every kind of operation and fault, and notes the digest that each replays to. */
export function recordSystems(folder: string, engine: Engine): void {
  const file = path.join(folder, 'digests.json');
  const digests = new Map(Object.entries(JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>));
  for (const { id } of engine.systems) {
    // What was recorded once is never made anew.
    const own = new RegExp(`^${id}-${engine.number}\\b`);
    if ([...digests.keys()].some((name) => own.test(name))) continue;
    const lines = recordSome(headerFor(id, 5, engine.number), UNTIL, CHECKPOINT_EVERY);
    const recording = recordingOf(lines);
    const name = `${id}-${engine.number}.jsonl`;
    writeFixture(path.join(folder, name), textOf(lines));
    digests.set(name, new Replay(recording).play(endOf(recording)).world.digest());
  }
  const sorted = [...digests].sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}
