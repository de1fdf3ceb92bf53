import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { codeIn } from '../classrooms/state/file-format.ts';
import { ConfigError } from '../config.ts';
import { moveAll, type Place } from '../stores/move.ts';
import { placeInFolder, placeInRedis } from '../stores/move-places.ts';
import { StoreError } from '../stores/store.ts';
import { ProgramError, reasonOf, runProgram, usageOf, type Manual } from './support/program.ts';

const MANUAL: Manual = {
  name: 'move',
  usage: ['FROM TO [--unchecked]'],
  text: `Copies recordings, people and bookmarks, byte for byte, and deletes nothing. FROM and TO are each a folder
or the address of a Redis, such as ./data and redis://HOST:6379. Prints what was moved as one JSON object.

No server may use a folder meanwhile. Classes that are in use in Redis are left out, and so are those that are
at TO already. The same command, given again, moves what is missing. Recordings that were set aside stay.

  --unchecked        goes on with a Redis that may lose what it has
  --help, --version

Exit status: 0 ok, 1 some classes could not be moved, 2 a place cannot be used or an option is wrong.`,
};

await runProgram(MANUAL, async (args, tell) => {
  const { from, to, isUnchecked } = readArguments(args);
  if (!isRedis(from) && !existsSync(from)) throw new ProgramError(2, `${from}: there is no such folder`);
  const places: Place[] = [];
  try {
    for (const name of [from, to]) places.push(await open(name, isUnchecked));
    const [source, target] = places;
    if (source === undefined || target === undefined) throw new TypeError('two places are needed');
    const moved = await moveAll(source, target, codeIn, tell);
    if (moved.failed.length > 0) process.exitCode = 1;
    return moved;
  } finally {
    for (const { store } of places) await store.close();
  }
});

async function open(name: string, isUnchecked: boolean): Promise<Place> {
  try {
    return await (isRedis(name) ? placeInRedis(name, isUnchecked) : placeInFolder(name));
  } catch (error) {
    if (error instanceof StoreError || error instanceof ConfigError)
      throw new ProgramError(2, `${withoutPassword(name)}: ${error.message}`);
    throw error;
  }
}

function readArguments(args: string[]): { from: string; to: string; isUnchecked: boolean } {
  let parsed;
  try {
    parsed = parseArgs({ args, options: { unchecked: { type: 'boolean' } }, allowPositionals: true });
  } catch (error) {
    throw new ProgramError(2, `${reasonOf(error)}\n${usageOf(MANUAL)}`);
  }
  const [from, to, ...more] = parsed.positionals;
  if (from === undefined || to === undefined || more.length > 0) throw new ProgramError(2, usageOf(MANUAL));
  return { from, to, isUnchecked: parsed.values.unchecked === true };
}

function isRedis(name: string): boolean {
  return /^rediss?:\/\//.test(name);
}

function withoutPassword(name: string): string {
  return name.replace(/\/\/[^/]*@/, '//');
}
