import { expect, test } from 'vitest';
import { factText } from '#client/src/text/narrative/fact-text.ts';
import { fateText } from '#shared/analysis/fates/fate-text.ts';

const write = (value: string) => ({ kind: 'write', key: 'note', value });

test.each([
  'The meeting is moved to room # on the third floor tomorrow',
  'The meeting on the third floor is moved again, to room # at the end of the corridor',
  'The meeting on the third floor is moved again, to room #',
])('a sentence keeps what tells two long values apart: %s', (template) => {
  const versions = ['12', '14'].map((room) => template.replace('#', room));
  const [first, second] = versions.map(write);
  const [winner, replaced] = [first, second].map((request) => ({ request, side: 'A' }));
  const [lost, cause] = [first, second].map((request) => ({ ...request, node: 'n1', class: 'ok' }));
  for (const sentence of [
    factText({ kind: 'conflict', key: 'note', versions }),
    factText({ kind: 'overwritten', winner, replaced }),
    factText({ kind: 'late-write', late: winner, replaced }),
    factText({ kind: 'lost', losses: { count: 2, examples: [first, second] } }),
    fateText(lost, 'lost', cause),
  ])
    expect(sentence.match(/1[24]/g)?.sort()).toEqual(['12', '14']);
});
