import path from 'node:path';
import { expect, test } from 'vitest';
import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
import {
  CHECKLIST,
  CHOICES,
  MODELS,
  PROPERTIES,
  REPLICATION,
  STATEMENTS,
  SYSTEMS,
} from '#client/src/pages/revision/content.ts';
import { evidenceLink } from '#client/src/pages/revision/evidence-link.ts';
import { parseAddress } from '#client/src/pages/solo/address.ts';
import { manualFiles } from '#scripts/support/manual/pages.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';

/** By the start of each point: what its slide must say. The lessons' tests check that their runs agree with their words. */
const SHOWS = {
  Consistency: /C is for consistency/,
  Availability: /every request to a running node/i,
  'Partition tolerance': /partition tolerance/i,
  CP: /A CP database/,
  AP: /An AP database.*stale/,
  etcd: /etcd.*read goes unanswered/,
  HBase: /wait/i,
  ZooKeeper: /ZooKeeper.*still/,
  MongoDB: /rolled back/i,
  'Redis Cluster': /neither/i,
  CouchDB: /CouchDB.*both/i,
  Riak: /Riak/,
  Cassandra: /Cassandra.*lost/,
  DynamoDB: /timestamp/i,
  Voldemort: /minority \(S1\)[^<]*<\/td>\s*<td>fail/,
  'Single-leader': /single leader pauses writes when it crashes/,
  'Multi-leader': /several leaders need a rule for conflicts/,
  Leaderless: /leaderless replication/,
  'State-machine': /same order.*state-machine replication/,
  Synchronous: /semi-synchronous replication/,
  Asynchronous: /confirmed, and is lost/,
  Linearizable: /linearizability: a single copy/,
  Sequential: /Sequential consistency keeps/,
  Causal: /holds the reply back/,
  FIFO: /second write reached .* before her first/,
  'Read-your-writes': /session guarantee.*read-your-writes/,
  'Monotonic reads': /never goes back.*monotonic reads/,
  'Monotonic writes': /breaks monotonic writes/,
  'Writes follow reads': /session guarantee.*writes follow reads/,
  Eventual: /eventual consistency/,
  'Could both sides': /both sides sell|twice/i,
  'Which is worse': /still|stale/i,
  'If AP': /both copies keep/,
  'What does the application': /same ID/i,
  'How long may': /latency/i,
  'A system can be': /without a partition/i,
  'You can pick': /out of reach|time out/i,
  'A CP system always': /succeeds|confirm/i,
  'If every node is up': /refuse/i,
  'In a consistent system': /old value|stale/i,
  'A write that timed out': /unanswered, not refused/,
  'Writing to W': /not confirmed yet/i,
  'Two shoppers': /gone|lost/i,
  'Vector clocks': /both stay/i,
  'Every database': /neither/i,
};

const points = [
  ...[...PROPERTIES, ...CHOICES, ...SYSTEMS, ...REPLICATION, ...MODELS].map(
    ({ name, evidence }) => [name, evidence] as const,
  ),
  ...CHECKLIST.map(({ question, evidence }) => [question, evidence] as const),
  ...STATEMENTS.map(({ claim, evidence }) => [claim, evidence] as const),
];

/** The words at the other end of a link. */
function textAt(link: string): string | undefined {
  const url = new URL(link, 'http://classroom.test');
  const address = parseAddress(url);
  if (url.pathname.startsWith('/manual/')) {
    const page = manualFiles(path.resolve('docs')).get(url.pathname.slice('/manual/'.length));
    return String(page).split(` id="${url.hash.slice(1)}"`)[1];
  }
  if (address.kind !== 'deck') return undefined;
  const { file } = CATALOGUE.find(({ id }) => id === address.lesson);
  const { spec } = planOf(file).slides.find((slide) => slideId(slide.spec) === address.slide);
  const { caption, outcome, takeaway } = file.words.slides[address.slide];
  const runs = spec.kind === 'compare' ? spec.runs.map((run) => file.words.runs[run]) : [];
  const headline = spec.kind === 'result' ? file.words.headline : '';
  return [headline, caption, outcome, takeaway, ...runs].join(' ');
}

test.each(points)('the link for “%s” opens a run that shows it', (point, evidence) => {
  const [, pattern] = Object.entries(SHOWS).find(([start]) => point.startsWith(start));
  expect(textAt(evidenceLink(evidence))).toMatch(pattern);
});
