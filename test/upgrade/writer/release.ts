import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { readJson } from '../fixtures.ts';

/** A built checkout of a release, and the folder that receives its fixtures. */
export class Release {
  readonly version: string;
  readonly #checkout: string;
  readonly #output: string;
  readonly #scratch = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-fixtures-'));

  constructor(checkout: string, output: string) {
    this.version = readJson(checkout, 'package.json').version;
    this.#checkout = checkout;
    this.#output = output;
    process.on('exit', () => rmSync(this.#scratch, { recursive: true, force: true }));
  }

  scratchFolder(): string {
    return mkdtempSync(path.join(this.#scratch, 'data-'));
  }

  async startServer(env: object = { DATA_DIR: this.scratchFolder() }) {
    const child = spawn(process.execPath, ['dist/server/main.js'], {
      cwd: this.#checkout,
      env: { HOST: '127.0.0.1', PORT: '0', LAG_MAX_MS: '600000', ...env },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const kill = () => child.kill('SIGKILL');
    process.prependListener('exit', kill);
    child.once('exit', () => process.off('exit', kill));
    let output = '';
    child.stdout.on('data', (chunk) => (output += chunk));
    while (!/listening on \d+/.test(output)) {
      if (child.exitCode !== null) throw new Error(`the server exited: ${output}`);
      await sleep(50);
    }
    const stop = (signal) => Promise.all([once(child, 'exit'), child.kill(signal)]);
    return { url: `http://127.0.0.1:${/listening on (\d+)/.exec(output)[1]}`, stop };
  }

  /** Runs `quorum-call ARGS`, and returns the JSON that it prints. */
  run(args: string[], input?: Uint8Array) {
    const options = { cwd: this.#checkout, env: {}, input, encoding: 'utf8' } as const;
    return JSON.parse(execFileSync(process.execPath, ['bin/quorum-call.mjs', ...args], options));
  }

  /** Loads one of the release's source files. */
  import(file: string) {
    return import(pathToFileURL(path.join(this.#checkout, file)).href);
  }

  pathOf(fixture: string): string {
    return path.join(this.#output, fixture);
  }

  /** Leaves out the lock, which names a process of the machine that wrote it. */
  saveDataFolder(fixture: string, folder: string): void {
    cpSync(folder, this.pathOf(fixture), { recursive: true, filter: (file) => !file.endsWith('.lock') });
  }

  /** Writes text and bytes as they are, and anything else as JSON. */
  save(fixture: string, content: string | Uint8Array | object): void {
    const isRaw = typeof content === 'string' || content instanceof Uint8Array;
    mkdirSync(path.dirname(this.pathOf(fixture)), { recursive: true });
    writeFileSync(this.pathOf(fixture), isRaw ? content : `${JSON.stringify(content, null, 2)}\n`);
  }
}
