import { rmSync, writeFileSync } from 'node:fs';
import type { TestFile } from '../test-files.ts';
import type { Candidate } from './candidate.ts';
import type { Ledger } from './ledger.ts';
import { checkOf, PLAN_VARIABLE, type Plan } from './reporter.ts';
import { BASE_SETTINGS, SUITES, type ScriptSuite, type Settings, type TestSuite } from './suites.ts';

const REPORTERS = ['default', './test/reporter.ts', './scripts/support/release/reporter.ts'];

export type CheckContext = {
  readonly candidate: Candidate;
  readonly ledger: Ledger;
  readonly testFiles: readonly TestFile[];
  readonly isChangedSinceRelease: (file: string) => boolean;
  /** Runs an npm script, and returns whether it passed. */
  readonly run: (script: string, args: readonly string[], settings: Settings) => boolean;
  readonly log: (message: string) => void;
};

/** Runs whatever has not yet passed with its present inputs, and throws after the first suite that fails. */
export function runReleaseChecks(context: CheckContext): void {
  const { ledger } = context;
  const suites = SUITES.toSorted((a, b) => ledger.countFailures(b.name) - ledger.countFailures(a.name));
  for (const suite of suites) {
    const hasPassed = 'projects' in suite ? runTests(suite, context) : runScript(suite, context);
    if (!hasPassed) throw new Error(`The check "${suite.name}" failed: see the messages above.`);
  }
}

function runScript(
  { name, script, reads }: ScriptSuite,
  { candidate, ledger, run, log }: CheckContext,
): boolean {
  const digest = candidate.digest(candidate.files.filter(reads), BASE_SETTINGS);
  if (ledger.readPasses()(name, digest)) {
    log(`${name}: has already passed.`);
    return true;
  }
  log(`${name}: running …`);
  const hasPassed = run(script, [], BASE_SETTINGS);
  ledger.record({ check: name, digest, hasPassed });
  return hasPassed;
}

function runTests(suite: TestSuite, context: CheckContext): boolean {
  const { candidate, ledger, run, log } = context;
  const settings = { ...BASE_SETTINGS, ...suite.settings };
  const hasPassedBefore = ledger.readPasses();
  const tests = filesOf(suite, context.testFiles);
  const changed = tests.filter(
    ({ file }) => suite.isRepeatable !== true || context.isChangedSinceRelease(file),
  );
  const due = changed
    .map((test) => ({ ...test, digest: candidate.digest(candidate.inputsOf(test.file), settings) }))
    .filter((test) => !hasPassedBefore(checkOf(test), test.digest));
  log(
    `${suite.name}: ${due.length} of ${tests.length} files to run (${changed.length - due.length} have already ` +
      `passed, ${tests.length - changed.length} are unchanged since the last release).`,
  );
  if (due.length === 0) return true;

  const planFile = `${ledger.file}.plan`;
  const digests = Object.fromEntries(due.map((test) => [checkOf(test), test.digest]));
  writeFileSync(planFile, JSON.stringify({ ledger: ledger.file, digests } satisfies Plan));
  const args = [
    ...suite.projects.map((project) => `--project=${project}`),
    ...REPORTERS.map((reporter) => `--reporter=${reporter}`),
    ...due.map(({ file }) => file),
  ];
  const hasPassed = run(suite.script, args, { ...settings, [PLAN_VARIABLE]: planFile });
  rmSync(planFile);
  if (!hasPassed) ledger.record({ check: suite.name, digest: '', hasPassed });
  return hasPassed;
}

function filesOf({ projects, exceptFilesOf }: TestSuite, all: readonly TestFile[]): TestFile[] {
  const excepted = new Set(all.filter(({ project }) => project === exceptFilesOf).map(({ file }) => file));
  return all.filter(({ project, file }) => projects.includes(project) && !excepted.has(file));
}
