import { expect, test } from 'vitest';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { termsBefore } from '#shared/teaching/terms/terms-before.ts';
import { splitAtTerms, termsIn } from '#shared/teaching/terms/terms.ts';
import { loadLanguage } from '#shared/text/scope.ts';
import { inScope } from '#shared/text/scope.ts';
import { EXAMPLE } from './example.ts';

test('only a term’s first mention is marked, and no text is lost', () => {
  expect(splitAtTerms(['Nodes fail. A node (n1) waits.', 'The node’s leader'])).toEqual([
    [
      { text: 'Nodes', term: 'node' },
      { text: ' fail. A node (n1) waits.', term: null },
    ],
    [
      { text: 'The node’s ', term: null },
      { text: 'leader', term: 'leader' },
    ],
  ]);
});

test('the longest term wins, and a part of a word is no term', () => {
  expect(termsIn(['Eventual consistency keeps apples healthy over TCP.'])).toEqual(['eventual-consistency']);
});

test.each([
  ['de', 'Die Knoten bilden ein Quorum.'],
  ['es', 'Los nodos forman un quórum.'],
  ['zh-Hans', 'n1等节点构成法定人数。'],
])('terms are found in %s', async (language, text) => {
  await loadLanguage(language);
  expect(inScope({ language }, () => termsIn([text]))).toEqual(['node', 'quorum']);
});

const marksIn = (text: string) =>
  splitAtTerms([text])[0].flatMap((part) => (part.term === null ? [] : `${part.term}: ${part.text}`));

test.each([
  'https://example.edu/databases/history/replicas-and-partitions.html?node=1#leader',
  'www.example.edu/(history)',
  'example.edu/history',
  'leader@example.edu',
  'first.client+shard@host',
  'Node.js',
  'replica.conf',
  'n1.cluster',
  'node_id',
  '/var/lib/cluster',
  './node',
  'C:\\data\\node',
  '--cluster',
  'merge()',
  '`git merge main`',
  'a primary key',
  'the Primary-Key',
  'primary\r\nkeys',
  'consistent hashing',
  'sequential consistency',
  'the slides are available',
  'cp one two',
  'node\u0301',
])('nothing is marked in %j, but a term after it is', (text) => {
  expect(marksIn(`See ${text}, then a lease.`)).toEqual(['lease: lease']);
});

test.each([' ', '  ', '\n', '\r\n', '\t', '\u00a0', '\u202f', '\u3000', '-', '\u2011', '-\n'])(
  'a term may have %j between its words',
  (between) => {
    const typed = `eventual${between}consistency`;
    expect(marksIn(`It has ${typed}.`)).toEqual([`eventual-consistency: ${typed}`]);
  },
);

test.each([
  ['CP/AP', ['cp', 'ap']],
  ['a three-node cluster', ['node', 'cluster']],
  ['_leader_, *follower*: “quorum”...lease.', ['leader', 'follower', 'quorum', 'lease']],
  ['1.Leader\n2.Follower', ['leader', 'follower']],
  ['a stale reading in a subnetwork partition', ['stale', 'partition']],
  ['- eventual\n- consistency', ['consistency']],
  ['Node.js runs on a node, and its primary key is at the primary.', ['node', 'primary']],
])('%j has the terms %j', (text, terms) => {
  expect(termsIn([text])).toEqual(terms);
});

test.each([
  ['de', 'Die Netzwerk\u00adpartition und der Mehrheits\u00adentscheid', ['partition']],
  ['de', 'Der Primary Key der Knotenliste und das Split-Brain-Problem', ['split-brain']],
  ['es', 'Una partición sin líder'.normalize('NFD'), ['partition', 'leader']],
  ['zh-Hans', 'CAP定理与最终\n一致性', ['cap', 'eventual-consistency']],
  ['zh-Hans', '见https://example.edu/历史/分区，用Node.js连接节点', ['node']],
  ['zh-Hans', '部分区域写入并发送给副本', ['replica']],
])('in %s, %j has the terms %j', async (language, text, terms) => {
  await loadLanguage(language);
  expect(inScope({ language }, () => termsIn([text]))).toEqual(terms);
});

test('a term that is turned off is plain at every mention, and no shorter term takes its place', () => {
  const text = 'Eventual consistency, and eventual consistency.';
  expect(splitAtTerms([text], ['eventual-consistency'])).toEqual([[{ text, term: null }]]);
});

test('a term that is turned off is not among the terms so far', () => {
  const plan = planOf(EXAMPLE);
  const words = { explanation: 'A node has four partitions.', termMarks: { partition: false } };
  expect(termsBefore({ ...plan, slides: [{ ...plan.slides[0], words }] }, [0, 1], 1)).toEqual(['node']);
});

test('the terms so far are those of the earlier slides that were shown', () => {
  const plan = planOf(EXAMPLE);
  const texts = ['A node.', 'A lease.', 'A node’s quorum.', 'A shard.'];
  const slides = texts.map((explanation) => ({ ...plan.slides[0], words: { explanation } }));
  expect(termsBefore({ ...plan, slides }, [0, 2, 3], 3)).toEqual(['node', 'quorum']);
});
