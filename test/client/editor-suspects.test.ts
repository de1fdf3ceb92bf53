import { expect, test } from 'vitest';
import { findSuspects, suspectsOf } from '#client/src/pages/editor/slides/suspects.ts';

const found = (text: string, words: string[], earlier = text) =>
  findSuspects(text, earlier, words).map(({ start, end }) => text.slice(start, end));
const nodes = (count: string) => [{ kind: 'nodes', value: count, mentions: { count } } as const];
const wordsIn = (language: string) => suspectsOf({ language, words: {} }, nodes('5'), nodes('7')).words;

test('only whole words are found, in any case, and no word is taken for a pattern', () => {
  expect(found('Five, n5, 15, n4’s, n45, fivefold, 5.', ['5', 'five', 'n4'])).toEqual(['Five', 'n4', '5']);
  expect(found('a+b (x) aab', ['a+b', '(x)', '['])).toEqual(['a+b', '(x)']);
});

test.each([
  ['de-CH', 'Fünf Knoten, fünfzehn Nachrichten', ['Fünf']],
  ['es', 'Los cinco nodos, five', ['cinco']],
  ['zh-Hans', '五个节点中有5个', ['五', '5']],
  ['fr', 'Les 5 nœuds, five', ['5']],
])('a number is found as %s writes it', (language, text, expected) => {
  expect(found(text, [...wordsIn(language)])).toEqual(expected);
});

test('an old number that was typed as a correction is not suspect', () => {
  expect(found('Five of the five nodes', ['three', 'five'], 'Three of the five nodes')).toEqual(['five']);
});

test('a node and a value are also found by the names that the lesson gives them', () => {
  const facts = (role: string, value: string) => [
    { kind: 'state', id: 'n4', value: role, mentions: { [role]: 'n4' } } as const,
    { kind: 'copy', id: 'n4', value, mentions: { [value]: value } } as const,
  ];
  const lesson = { words: { labels: { n4: 'Dora' }, names: { grey: 'grau' } } };
  expect(suspectsOf(lesson, facts('leader', 'grey'), facts('up', 'blue'))).toEqual({
    words: ['n4', 'Dora', 'grey', 'grau'],
    setupWords: [],
    isOtherSystem: false,
  });
});
