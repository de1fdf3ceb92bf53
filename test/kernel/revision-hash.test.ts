import { expect, test } from 'vitest';
import { revisionHash } from '#shared/data/revision-hash.ts';

const first = { generation: 1, hash: '967a00dff5e02add41819138abb3284d' };

test.each([
  ['a text, as UTF-8', null, 'café', 'c86868b64bee092ae3009d297b7bcf22'],
  [
    'a list, after a long history',
    { ...first, generation: 300 },
    ['a', 7, true, null],
    'ac761a892bb7674b296636f7e40c6a4c',
  ],
  ['a list of bytes', first, [1, 2, 255], '76754e02eb20de24f29dcc82fd7fd255'],
  ['a list of numbers', first, [1, 256], '15694ae59c5facdf9ca23fb4ba0d692a'],
  ['an empty list', first, [], '834aafac8ae7749dabbbab2ad925b585'],
  ['a negative number', first, -70_000, 'c1431c82c23c8bd08e32eea733bc6256'],
  ['a big number', first, 123_456_789_012, 'a1703e71b5a24090319acd6c5d311e22'],
  ['a big negative number', first, -2_147_483_649, 'fbe3db1a506f84e301956e6cfb8f82f4'],
  ['a fraction', first, 1.5, '53d9e547c4cebb3fef2b2178388cb5c7'],
])('%s has the hash that Erlang’s term_to_binary gives', (_, parent, value, hash) => {
  expect(revisionHash(parent, value, false)).toBe(hash);
});

test('a deleted document has the same hash as in CouchDB', () => {
  expect(revisionHash(first, null, true)).toBe('eec205a9d413992850a6e32678485900');
});
