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

test('the terms so far are those of the earlier slides that were shown', () => {
  const plan = planOf(EXAMPLE);
  const texts = ['A node.', 'A lease.', 'A node’s quorum.', 'A shard.'];
  const slides = texts.map((explanation) => ({ ...plan.slides[0], words: { explanation } }));
  expect(termsBefore({ ...plan, slides }, [0, 2, 3], 3)).toEqual(['node', 'quorum']);
});
