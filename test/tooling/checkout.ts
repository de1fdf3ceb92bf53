import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';

const IDENTITY = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false'];

/** A Git repository that is deleted after the test. */
export function temporaryCheckout(files: Record<string, string> = {}) {
  const root = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'quorum-call-checkout-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const git = (...args: string[]) =>
    execFileSync('git', [...IDENTITY, ...args], { cwd: root, stdio: 'pipe', encoding: 'utf8' }).trim();
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
  };
  const commit = (...paragraphs: string[]) => {
    git('add', '.');
    git('commit', '--allow-empty', '-m', paragraphs.join('\n\n'));
    return git('rev-parse', 'HEAD');
  };
  git('init');
  for (const [file, text] of Object.entries(files)) write(file, text);
  return { root, git, write, commit };
}
