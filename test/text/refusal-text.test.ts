import * as v from 'valibot';
import { expect, test } from 'vitest';
import { instructorFailureText } from '#client/src/text/refusals/instructor/refusal-text.ts';
import { failureText } from '#client/src/text/refusals/refusal-text.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor } from '../support/browser-line.ts';

/** As release 0.5.0 parses a refusal. */
const ReleasedRefusal = v.strictObject({ ok: v.literal(false), code: v.string(), message: v.string() });

test('only a connection that asks for reasons gets them, and its page words them', async () => {
  const { url } = await startApp();
  const { code, secret } = await openClass(url, { nodes: 3 });
  const released = await connectInstructor(url, code, secret);
  const current = await connectInstructor(url, code, secret, { query: { room: code, refusals: 'reasons' } });
  const action = { kind: 'remove', node: 'n2' } as const;

  const plain = v.parse(ReleasedRefusal, await released.request('people', action));
  const detailed = await current.request('people', action);
  expect(plain).toEqual({ ok: false, code: 'refused', message: 'node: there is no student at n2' });
  expect(detailed).toEqual({ ...plain, reason: 'empty-node', values: { node: 'n2' } });
  expect(!detailed.ok && instructorFailureText(detailed)).toBe('There is no student at n2.');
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
