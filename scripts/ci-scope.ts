// Tells .ci/run what to check.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { isAffectedSince } from './support/affected-tests.mjs';
import { failedTests } from './support/failed-tests.mjs';
import { readDurations, storeDurations } from './support/gate/durations.ts';
import { describePlan } from './support/gate/plan-text.ts';
import { planGate } from './support/gate/plan.ts';
import { listTestFiles } from './support/test-files.ts';
import { changedSince, lastRelease, latestChangesSince, readSources } from './support/working-tree.mjs';

const USAGE = `Usage: node scripts/run.mjs scripts/ci-scope.ts COMMAND

  plan [--since COMMIT] [--out FILE]   prints what the gate runs and defers; FILE gets the test files to run
  components [--since COMMIT]          lists the components whose typed lint the changes can affect
  store-durations FILE                 stores the durations that a run wrote to FILE

Without --since, the changes are those since the last release.`;

const TYPED_LINT_CONFIG = 'scripts/support/eslint-typed.config.js';
const PROJECTS_OF_OTHER_SUITES = ['node', 'ui', 'sweeps', 'fuzz'];

const root = path.dirname(import.meta.dirname);

function allComponents(): string[] {
  return readdirSync(path.join(root, 'client'), { encoding: 'utf8', recursive: true })
    .filter((file) => file.endsWith('.svelte'))
    .map((file) => `client/${file}`);
}

function affectedComponents(commit: string): string[] {
  const isAffected = isAffectedSince(root, commit);
  const client = [...readSources(root).keys()].filter((file) => file.startsWith('client/'));
  const components = client.filter((file) => file.endsWith('.svelte'));
  // Ambient declarations apply without being imported.
  const hasNewDeclarations = client.filter((file) => file.endsWith('.d.ts')).some(isAffected);
  const hasNewRules = changedSince(root, commit).includes(TYPED_LINT_CONFIG);
  return hasNewDeclarations || hasNewRules ? components : components.filter(isAffected);
}

function integrationTests(): string[] {
  const listed = listTestFiles(root).filter(({ project }) => !PROJECTS_OF_OTHER_SUITES.includes(project));
  return [...new Set(listed.map(({ file }) => file))].sort();
}

function plan(base: string | null, checksFix: boolean, out: string | undefined): string[] {
  const durations = readDurations(root);
  const gate = planGate({
    tests: integrationTests(),
    durations,
    changed: base === null ? [] : latestChangesSince(root, base),
    earlierRun:
      base !== null && checksFix
        ? { failed: failedTests(root), isAffected: isAffectedSince(root, base) }
        : undefined,
  });
  if (out !== undefined)
    writeFileSync(out, [...gate.required, ...gate.added].map((file) => `${file}\n`).join(''));
  return describePlan(gate, durations, base);
}

/** The lines to print, or null after a mistake in the arguments. */
function run(): string[] | null {
  const options = { since: { type: 'string' }, out: { type: 'string' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [command, file] = positionals;
  if (command === 'store-durations' && file !== undefined) {
    storeDurations(root, readFileSync(file, 'utf8'));
    return [];
  }
  const base = values.since ?? lastRelease(root);
  if (command === 'plan') return plan(base, values.since !== undefined, values.out);
  if (command !== 'components') return null;
  return base === null ? allComponents() : affectedComponents(base);
}

const lines = run();
if (lines === null) {
  console.error(USAGE);
  process.exitCode = 2;
} else for (const line of lines) console.log(line);
