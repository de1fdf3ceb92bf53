import { spawn, type ChildProcess } from 'node:child_process';

/** The output of a program that ran to its end. `code: null`: it was ended because its time was up. */
export type Ran = { readonly code: number | null; readonly out: string; readonly err: string };

/** A command line in front of another one, which puts that one into its place: `nsenter …`. */
export type CommandPrefix = readonly string[];

/** The system kills what was started so as soon as this program is gone, however it ended. */
const DIES_WITH_US = ['setpriv', '--pdeathsig', 'KILL'];

const running = new Set<ChildProcess>();

/** Starts a long-running process: a server, or a client that takes one request per line. */
export function start(place: CommandPrefix, command: readonly string[]): ChildProcess {
  const [program = '', ...args] = [...place, ...DIES_WITH_US, ...command];
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'] });
  running.add(child);
  child.once('close', () => running.delete(child));
  return child;
}

/** Kills everything that was started and still runs. */
export function killAll(): void {
  for (const child of running) child.kill('SIGKILL');
}

/** Runs a program to its end, or kills it after `limit` milliseconds. */
export function run(
  place: CommandPrefix,
  command: readonly string[],
  input = '',
  limit = 60_000,
): Promise<Ran> {
  const child = start(place, command);
  let [out, err] = ['', ''];
  child.stdout?.on('data', (data: Buffer) => (out += data.toString()));
  child.stderr?.on('data', (data: Buffer) => (err += data.toString()));
  // A program that reads no input may be gone before it is written.
  child.stdin?.on('error', () => {});
  child.stdin?.end(input);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    child.kill('SIGKILL');
  }, limit);
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      resolve({ code: isLate ? null : (code ?? 1), out, err });
    });
  });
}

/** Runs a program that must succeed. Throws with what it said. */
export async function mustRun(place: CommandPrefix, command: readonly string[], input = ''): Promise<string> {
  const { code, out, err } = await run(place, command, input);
  if (code === 0) return out;
  throw new Error(`${command.join(' ')}: ${(err || out).trim() || `exited with ${code}`}`);
}

/** Resolves when a process has ended. */
export function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => child.once('exit', () => resolve()));
}

export function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/** Waits for something, and no longer than so many milliseconds. */
export async function within(limit: number, work: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  await Promise.race([work, new Promise((resolve) => (timer = setTimeout(resolve, limit)))]);
  clearTimeout(timer);
}

/** Asks again every 200 ms until the answer is not null. Throws when it takes longer than two minutes. */
export async function until<T>(what: string, attempt: () => Promise<T | null>): Promise<T> {
  for (const end = Date.now() + 120_000; Date.now() < end; await pause(200)) {
    const answer = await attempt();
    if (answer !== null) return answer;
  }
  throw new Error(`${what}: timed out after two minutes`);
}
