import type { Engine } from '../../../shared/engine/api.ts';
import { adopt, type Released } from '../../../shared/engine/released.ts';
import { serverPath } from '../ui/server-path.ts';

/** Where the files of released engines leave them. */
const shelf = globalThis as { quorumCallEngines?: Readonly<Record<number, Released>> };
const loading = new Map<number, Promise<Engine>>();
let attempts = 0;

/** Loads a released engine from this server, once. Throws when it cannot be had now. */
export function importEngine(number: number): Promise<Engine> {
  const known = loading.get(number);
  if (known !== undefined) return known;
  const coming = load(number);
  loading.set(number, coming);
  coming.catch(() => loading.delete(number));
  return coming;
}

async function load(number: number): Promise<Engine> {
  // A saved report has the engine of its recording inside.
  if (shelf.quorumCallEngines?.[number] === undefined) {
    // A browser remembers that an address could not be imported: each attempt has one of its own.
    const again = attempts++ === 0 ? '' : `?${attempts}`;
    // An absolute address is no bundler's business.
    await import(
      /* @vite-ignore */ new URL(serverPath(`/engines/${number}.js${again}`), location.origin).href
    );
  }
  const found = shelf.quorumCallEngines?.[number];
  if (found === undefined) throw new Error(`this server has no engine ${number}`);
  return adopt(found);
}
