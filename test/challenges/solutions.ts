import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Report, TestRequest, ChallengeVerdict } from '#shared/challenges/report.ts';
import type { ChallengeId } from '#shared/challenges/rules.ts';
import { FULL_EFFORT, testProgram } from '#shared/challenges/search.ts';
import { loadQuickJs } from '#server/sandbox/quickjs-sandbox.ts';

const PROGRAMS_FOLDER = path.join(import.meta.dirname, 'programs');

export type Solution = { readonly name: string; readonly challenge: ChallengeId; readonly source: string };
export type Mistake = Solution & { readonly verdict: ChallengeVerdict; readonly summary: RegExp };

/** Correct programs. A file's name starts with its challenge. */
export const CORRECT: readonly Solution[] = readdirSync(PROGRAMS_FOLDER).map((file) => ({
  name: path.parse(file).name,
  challenge: file.split('-')[0] as ChallengeId,
  source: readFileSync(path.join(PROGRAMS_FOLDER, file), 'utf8'),
}));

export function solution(name: string): Solution {
  const found = CORRECT.find((each) => each.name === name);
  if (found === undefined) throw new Error(`there is no program ${name}`);
  return found;
}

/** Loading QuickJS takes longer than most tests of a program, so they share it until one breaks it. */
let quickJs: ReturnType<typeof loadQuickJs> | undefined;

/** Tests a program in this thread, without the watchdog. */
export async function testHere(
  request: TestRequest,
  runs = FULL_EFFORT.runs,
  work = FULL_EFFORT.work,
): Promise<Report> {
  const effort = { runs, work, runsMin: Math.min(runs, FULL_EFFORT.runsMin) };
  quickJs ??= loadQuickJs(() => undefined);
  const sandbox = (await quickJs)(request.source);
  try {
    return testProgram(sandbox, request, () => undefined, effort);
  } finally {
    if (!sandbox.isUsable) quickJs = undefined;
  }
}

/** A correct program with one edit. */
function mistake(
  base: string,
  name: string,
  [right, wrong]: [string, string],
  verdict: ChallengeVerdict,
  summary: RegExp,
): Mistake {
  const { challenge, source } = solution(base);
  if (!source.includes(right)) throw new Error(`${base} does not contain ${right}`);
  return { name: `${base}: ${name}`, challenge, source: source.replace(right, wrong), verdict, summary };
}

const STALE = /^n\d read .+, after /;
const DIVERGED = /^After 10 seconds .+ read [xy] = \w+ but n\d read \w+\.$/;
const REPLACED = /had seen that value and replaced it/;
const NEXT_VERSION = '(copies[key]?.time ?? 0) + 1';
const IS_MAJORITY = '2 * replies.length > node.all.length';

export const MISTAKES: readonly Mistake[] = [
  mistake(
    'single-map',
    'keeps the first value',
    ['data.set(key, value)', 'data.has(key) || data.set(key, value)'],
    'inconsistent',
    STALE,
  ),
  mistake(
    'single-map',
    'ignores the key',
    ['data.get(key)', '[...data.values()].at(-1)'],
    'inconsistent',
    /written to the key/,
  ),
  mistake(
    'single-map',
    'acknowledges before storing',
    ['data.set(key, value)', 'void setTimeout(() => data.set(key, value), 20)'],
    'inconsistent',
    STALE,
  ),
  mistake('single-map', 'leaves out the value', [' ?? null', ''], 'malformed', /its value is missing/),
  mistake('single-readline', 'wrong reply type', ["'read_ok'", "'ok'"], 'malformed', /must be "read_ok"/),
  mistake(
    'single-module',
    'no line break',
    ["stdout.write('\\n');", 'stdout.write("");'],
    'unavailable',
    /did not answer/,
  ),

  mistake(
    'available-gossip',
    'no tie-break',
    [' || (copy.time === own.time && copy.by > own.by)', ''],
    'inconsistent',
    DIVERGED,
  ),
  mistake('available-gossip', 'wall clock', [NEXT_VERSION, 'Date.now()'], 'inconsistent', REPLACED),
  mistake('available-gossip', 'largest value wins', [NEXT_VERSION, 'value'], 'inconsistent', REPLACED),
  mistake(
    'available-gossip',
    'never stores',
    ['copies[key] = copy', 'return'],
    'inconsistent',
    /still had no value/,
  ),
  mistake(
    'available-gossip',
    'invents a value',
    ['?.value ?? null', '?.value ?? 0'],
    'inconsistent',
    /nobody had written/,
  ),
  mistake(
    'available-retry',
    'three retries',
    ['for (;;)', 'for (let i = 0; i < 3; i++)'],
    'inconsistent',
    /^After 10 seconds/,
  ),
  mistake(
    'available-retry',
    'waits for all peers',
    [
      'node.peers.forEach((peer) => deliver(peer, update))',
      'return Promise.all(node.peers.map((peer) => deliver(peer, update)))',
    ],
    'unavailable',
    /did not answer a write/,
  ),

  mistake(
    'counter-retry',
    'retry counts twice',
    ['if (!seen.has(id)) ', ''],
    'inconsistent',
    /^n\d read \d+, although/,
  ),
  mistake(
    'counter-retry',
    'IDs repeat across nodes',
    ['randomUUID();', '(globalThis.adds = (globalThis.adds ?? 0) + 1);'],
    'inconsistent',
    /still read/,
  ),
  mistake(
    'counter-gossip',
    'one shared maximum',
    ['counts[node.id] = (counts[node.id] ?? 0)', 'counts.all = (counts.all ?? 0)'],
    'inconsistent',
    /still read/,
  ),
  mistake('counter-gossip', 'ignores the delta', ['+ delta', '+ 1'], 'inconsistent', /still read/),
  mistake(
    'counter-stdin',
    'reads a string',
    ['reduce((a, b) => a + b)', "join('')"],
    'malformed',
    /a whole number/,
  ),

  mistake('set-gossip', 'gossips once', ['setInterval', 'setTimeout'], 'inconsistent', /still lacked/),
  mistake('set-gossip', 'reads a Set', ['value: [...items]', 'value: items'], 'malformed', /an array/),
  mistake(
    'set-ring',
    'keeps duplicates',
    ['...new Set([...elements, ...more])', '...elements, ...new Set(more)'],
    'inconsistent',
    /twice/,
  ),
  mistake('set-outbox', 'reads keys', ['Object.values', 'Object.keys'], 'inconsistent', /nobody had added/),
  mistake(
    'set-outbox',
    'fails with its peers',
    ['allSettled', 'all'],
    'unavailable',
    /with “error 0: n\d did not answer”/,
  ),

  mistake(
    'majority-abd',
    'no write-back',
    ["await askMajority({ type: 'put', key, copy });", ''],
    'inconsistent',
    /n\d read/,
  ),
  mistake('majority-abd', 'one version for two writes', ['/${++writes}', ''], 'inconsistent', /n\d read/),
  mistake('majority-abd', 'wall clock', ['time: time + 1', 'time: Date.now()'], 'inconsistent', /n\d read/),
  mistake(
    'majority-abd',
    'half is a majority',
    [IS_MAJORITY, '2 * replies.length >= node.all.length - 1'],
    'inconsistent',
    /n\d read/,
  ),
  mistake(
    'majority-abd',
    'timeout as definite',
    ['code: 0', 'code: 11'],
    'inconsistent',
    /means that it was not done/,
  ),
  mistake(
    'majority-abd',
    'waits for all',
    [IS_MAJORITY, 'replies.length === node.all.length'],
    'unavailable',
    /connected to a majority/,
  ),
  mistake(
    'majority-raft',
    'leader reads locally',
    [
      'if (leader === null)',
      "if (type === 'read' && role === 'leader') return { value: data[key] ?? null };\nif (leader === null)",
    ],
    'inconsistent',
    /n\d read/,
  ),
  mistake(
    'majority-raft',
    'only n1 can lead',
    ['Date.now() < deadline', "Date.now() < deadline || node.id !== 'n1'"],
    'unavailable',
    /connected to a majority/,
  ),
  mistake(
    'majority-abd',
    'does not wait for the write-back',
    ["await askMajority({ type: 'put', key, copy });", "askMajority({ type: 'put', key, copy });"],
    'inconsistent',
    /n\d read/,
  ),
];
