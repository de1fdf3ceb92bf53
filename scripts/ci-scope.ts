// Tells .ci/run what it can leave out.

import path from 'node:path';
import { isAffectedSince } from './support/affected-tests.mjs';
import { failedTests } from './support/failed-tests.mjs';
import { listTestFiles } from './support/test-files.ts';
import { changedSince, lastRelease, readSources } from './support/working-tree.mjs';

const USAGE = `Usage: node scripts/run.mjs scripts/ci-scope.ts QUESTION

  release             the commit of the last release, if this clone has it
  components COMMIT   the components whose typed lint the changes since that commit can affect
  left-out COMMIT     the files that the integration suite leaves out with --since COMMIT`;

const TYPED_LINT_CONFIG = 'scripts/support/eslint-typed.config.js';
const PROJECTS_OF_OTHER_SUITES = ['node', 'ui', 'sweeps', 'fuzz'];

const root = path.dirname(import.meta.dirname);

function affectedComponents(commit: string): string[] {
  const isAffected = isAffectedSince(root, commit);
  const client = [...readSources(root).keys()].filter((file) => file.startsWith('client/'));
  const components = client.filter((file) => file.endsWith('.svelte'));
  // Ambient declarations apply without being imported.
  const hasNewDeclarations = client.filter((file) => file.endsWith('.d.ts')).some(isAffected);
  const hasNewRules = changedSince(root, commit).includes(TYPED_LINT_CONFIG);
  return hasNewDeclarations || hasNewRules ? components : components.filter(isAffected);
}

function leftOutTests(commit: string): string[] {
  const isAffected = isAffectedSince(root, commit);
  const failed = failedTests(root);
  return listTestFiles(root)
    .filter(({ project }) => !PROJECTS_OF_OTHER_SUITES.includes(project))
    .map(({ file }) => file)
    .filter((file) => !isAffected(file) && !failed.includes(file))
    .sort();
}

function answer([question, commit]: readonly string[]): string[] | null {
  if (question === 'release') {
    const release = lastRelease(root);
    return release === null ? [] : [release];
  }
  if (commit === undefined) return null;
  if (question === 'components') return affectedComponents(commit);
  return question === 'left-out' ? leftOutTests(commit) : null;
}

const lines = answer(process.argv.slice(2));
if (lines === null) {
  console.error(USAGE);
  process.exitCode = 2;
} else for (const line of lines) console.log(line);
