import { expect, test } from 'vitest';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';

/** As text, because serialising such a value would overflow the stack here too. */
const DEEP_LIST = '['.repeat(7000) + ']'.repeat(7000);
const withDeep = (value) => JSON.stringify(value).replace('"DEEP"', DEEP_LIST);

test.each([
  ['knobs.electionMs', { knobs: { electionMs: 'DEEP' } }],
  ['knobs.byHand', { knobs: { byHand: 'DEEP' } }],
  ['stores.carts.knobs.byHand', { stores: { carts: { system: 'etcd', knobs: { byHand: 'DEEP' } } } }],
  ['groups', { groups: { A: 'DEEP' } }],
  ['network.delay', { network: { delay: 'DEEP', jitter: 0 } }],
  ['language', { language: 'DEEP' }],
])('a form with a deeply nested %s gets a short 400 that names it', async (field, form) => {
  const { url } = await startApp();
  const response = await fetch(`${url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: withDeep({ system: 'etcd', nodes: 3, ...form }),
  });
  const { error } = await response.json();
  expect([response.status, error.code]).toEqual([400, 'refused']);
  expect(error.message).toMatch(new RegExp(`^${field}: .{1,100}$`));
});

test.each([
  [
    'forms.0.knobs.byHand',
    'act',
    { forms: [{ system: 'etcd', knobs: { byHand: 'DEEP' } }], overflow: 'share' },
  ],
  ['case', 'ask-case', { skill: 'quorum-size', level: 1, case: 'DEEP' }],
])('a cue with a deeply nested %s is refused, and names it', async (field, kind, fields) => {
  const { url } = await startApp();
  const room = await openClass(url, { nodes: 3 });
  const { socket } = await connectInstructor(url, room.code, room.secret);
  const reply = new Promise((resolve) => (socket.acks[99] = resolve));
  socket.io.engine.write(`299${withDeep(['cue', { ref: newRef(), cue: { kind, ...fields } }])}`);
  expect(await reply).toMatchObject({ code: 'malformed', message: expect.stringContaining(`${field}: `) });
});
