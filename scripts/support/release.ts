import { appendFileSync, existsSync, readFileSync } from 'node:fs';

type Version = readonly [major: number, minor: number, patch: number];

function parseVersion(text: string): Version {
  const match = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/.exec(text);
  if (match === null) throw new Error(`"${text}" is not a version. Give three numbers, such as 1.2.0.`);
  return [Number(match[1]), Number(match[2]), Number(match[3])];
}

/**
 * The version to release. By default it is a development version without its `-dev`; after a release it is the next
 * minor version if the engine is new, and otherwise the next patch.
 */
export function chooseVersion(current: string, requested: string | undefined, isNewEngine: boolean): string {
  const base = current.replace(/-dev$/, '');
  const [major, minor, patch] = parseVersion(base);
  if (requested === undefined) {
    if (base !== current) return base;
    return isNewEngine ? `${major}.${minor + 1}.0` : `${major}.${minor}.${patch + 1}`;
  }
  const wanted = parseVersion(requested);
  const order = wanted[0] - major || wanted[1] - minor || wanted[2] - patch;
  if (order < 0 || requested === current) throw new Error(`The version must be later than ${current}.`);
  return requested;
}

/** Turns the changelog's "Unreleased" section into that of a version. */
export function closeChangelog(text: string, version: string, date: string): string {
  return text.replace(/^## Unreleased$/m, `## ${version} (${date})`);
}

/** Every lint rule, and what CI only samples. */
const RELEASE_CHECKS = [
  'npm run lint',
  'npm run lint:typed',
  // In shards, so that a failure ends the release sooner. CI sees least of the long run, so it goes first.
  'npm run fuzz -- --project fuzz --shard=1/3',
  'npm run fuzz -- --project fuzz --shard=2/3',
  'npm run fuzz -- --project fuzz --shard=3/3',
  'npm run fuzz -- --project sweeps --shard=1/2',
  'npm run fuzz -- --project sweeps --shard=2/2',
  'npm run test:integration -- --project ui --project ui-integration --project superseded',
  'npm run test:integration -- --project browser --project webkit',
];
/** The sweeps always run at full size. These bound only the long fuzz run, which takes hours by default. */
const LONG_RUN_SIZE = { SEED: undefined, FIRST_SEED: '1', FUZZ_SEEDS: '600', ROUNDS: '5' };

/** Returns whether the command passed. */
type RunCheck = (command: string, env: NodeJS.ProcessEnv) => boolean;

/**
 * Notes each passed check in `file`, and skips those that have passed for the same `candidate`. An interrupted release
 * thus continues where it stopped.
 */
export function skipPassedChecks(run: RunCheck, file: string, candidate: string): RunCheck {
  return (command, env) => {
    const entry = `${candidate}: ${command}`;
    if (existsSync(file) && readFileSync(file, 'utf8').split('\n').includes(entry)) {
      console.log(`${command} has already passed for ${candidate}.`);
      return true;
    }
    const hasPassed = run(command, env);
    if (hasPassed) appendFileSync(file, `${entry}\n`);
    return hasPassed;
  };
}

/** Runs the checks that a release requires, and throws at the first that fails. */
export function runReleaseChecks(run: RunCheck, env: NodeJS.ProcessEnv): void {
  // Building the engine makes Vite set NODE_ENV to `production`, in which the components' tests cannot load.
  const checkEnv = { ...env, ...LONG_RUN_SIZE, FULL_SWEEPS: '1', NODE_ENV: 'test' };
  for (const command of RELEASE_CHECKS) {
    if (!run(command, checkEnv)) throw new Error(`"${command}" failed: see the messages above.`);
  }
}
