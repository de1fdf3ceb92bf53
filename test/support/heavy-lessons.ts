import { EXAMPLE } from '../teaching/example.ts';

/* Lesson files that are within every limit that can be checked without playing them. */

const { script: small, words } = EXAMPLE;
const ANY_REQUEST = { ops: {} };

/** Asks whether `fact` holds. The expected answer is yes. */
function lessonAbout(fact: object, script: object, more: object = {}) {
  return {
    ...EXAMPLE,
    script: { ...small, ...script },
    choices: [fact, { not: fact }],
    expected: 0,
    words: { ...words, choices: ['Yes', 'No'] },
    ...more,
  };
}

const runs = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, seed) => [`run${seed}`, { seed }]));

/** `none` looks at every run, so nesting it takes exponential time. */
const nestedNone = (depth: number, fact: object): object =>
  depth === 0 ? fact : { none: nestedNone(depth - 1, fact) };

/** A feed that both sides of a partition post to, with a request every so many milliseconds for 50 seconds. */
const feed = (every: number) => ({
  seed: 3,
  workload: 'feed',
  nodes: 4,
  groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
  load: { from: 0, until: 50_000, every },
  steps: [
    { at: 5000, do: 'cut', between: ['A', 'B'] },
    { at: 30_000, do: 'heal' },
  ],
  until: 60_000,
});

export const sequentialFeed = (every: number) =>
  lessonAbout({ verdict: 'sequential', is: 'violated' }, feed(every));

/** Uses up the work budget in little time, because its long list is charged in full and fails at the first item. */
export const COSTLY_FACT = { ops: { has: Array.from({ length: 4000 }, () => 0) } };

export const HEAVY = {
  /** The search for a witness has no useful bound. */
  sequential: sequentialFeed(11),
  nested: lessonAbout(nestedNone(6, ANY_REQUEST), {}, { runs: runs(60) }),
  manyFacts: lessonAbout({ all: Array.from({ length: 1200 }, () => ({ ops: { stale: false } })) }, feed(11)),
  manyEvents: lessonAbout(ANY_REQUEST, { ...feed(11), system: 'etcd', nodes: 300, until: 300_000 }),
  /** Finding the time of its `decide` step plays the whole script. */
  lateDecision: lessonAbout(ANY_REQUEST, {
    system: 'etcd',
    knobs: { byHand: true },
    nodes: 25,
    steps: [{ at: 3_000_000, do: 'decide', node: 'n1', option: 'grant' }],
    until: 3_600_000,
  }),
  costly: lessonAbout(nestedNone(4, COSTLY_FACT), { load: { every: 100 } }, { runs: runs(8) }),
  /** These two are accepted. */
  manyNodes: lessonAbout(ANY_REQUEST, { ...feed(500), system: 'cassandra', nodes: 300 }),
  manyRequests: lessonAbout(ANY_REQUEST, feed(11)),
};
