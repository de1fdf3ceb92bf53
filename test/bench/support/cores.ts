import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The core that is kept free for servers, during `withServerCore`. */
let serverCore: number | null = null;

/** Whether a server can have a core to itself. It takes Linux, `taskset` and a second core. */
export function canReserveCore(): boolean {
  return spawnSync('taskset', ['--version']).status === 0 && allowedCores().length > 1;
}

/** Keeps this process, and the clients and browsers that it starts, off the core on which `placeServer` puts servers. */
export async function withServerCore<T>(measure: () => Promise<T>): Promise<T> {
  const cores = allowedCores();
  pin(process.pid, cores.slice(0, -1));
  serverCore = Math.max(...cores);
  try {
    return await measure();
  } finally {
    serverCore = null;
    pin(process.pid, cores);
  }
}

/** Moves all threads of a server to the reserved core, if there is one. */
export function placeServer(pid: number | undefined): void {
  if (serverCore !== null && pid !== undefined) pin(pid, [serverCore]);
}

function pin(pid: number, cores: readonly number[]): void {
  execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', cores.join(), String(pid)]);
}

/** Linux lists them like `0-3,8`. */
function allowedCores(): number[] {
  const list = /Cpus_allowed_list:\s+(\S+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '';
  return list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}
