import { expect, test } from 'vitest';
import { instructorFailureText } from '#client/src/text/refusals/instructor/refusal-text.ts';
import { failureText } from '#client/src/text/refusals/refusal-text.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor } from '../support/browser-line.ts';

test('a refusal has its reason and values, and the page words them', async () => {
  const { url } = await startApp();
  const { code, secret } = await openClass(url, { nodes: 3 });
  const teacher = await connectInstructor(url, code, secret);
  const refusal = await teacher.request('people', { kind: 'remove', node: 'n2' });
  expect(refusal).toEqual({
    ok: false,
    code: 'refused',
    message: 'node: there is no student at n2',
    reason: 'empty-node',
    values: { node: 'n2' },
  });
  expect(instructorFailureText(refusal)).toBe('There is no student at n2.');
});

test.each([
  [{ code: 'refused', message: 'node: n3 is down already' }, 'Couldn’t do that: n3 is down already.'],
  [
    { code: 'refused', message: 'It is late.', reason: 'of-a-later-version' },
    'Couldn’t do that: It is late.',
  ],
  [
    { code: 'locked', message: 'the classroom is locked' },
    'This class is locked. Ask your teacher to unlock it.',
  ],
  [{ code: 'offline' }, 'Your device is not connected. Nothing was sent.'],
] as const)('without a known reason, %j falls back', (failure, text) => {
  expect(failureText(failure)).toBe(text);
});
