import { expect, test } from 'vitest';
import { parseKnownFields } from '#client/src/net/known-fields.ts';
import { CLIENT_EVENTS, SERVER_EVENTS } from '#shared/wire/events.ts';

const cut = { kind: 'cut', from: { group: 'A' }, to: { nodes: ['n2'] }, oneWay: false };
const entry = { seq: 1, at: 0, ref: null, command: cut };

test('a page ignores unknown fields at any depth of an event or a reply', () => {
  const command = { ...cut, since: 2, from: { group: 'A', colour: 'red' } };
  const payload = { entries: [{ ...entry, by: 'n1', command }], more: true };
  expect(parseKnownFields(SERVER_EVENTS.entries.schema, payload)).toMatchObject({
    ok: true,
    value: { entries: [entry] },
  });
  const reply = parseKnownFields(CLIENT_EVENTS.operate.reply, { ok: true, seq: 0, queued: 3 });
  expect(reply).toEqual({ ok: true, value: { ok: true, seq: 0 } });
});

test.each([
  ['a wrong type', { ...entry, seq: 'first', by: 'n1' }],
  ['a missing field', { seq: 1, at: 0, command: cut, by: 'n1' }],
  ['a wrong side', { ...entry, command: { ...cut, from: 7 } }],
])('%s is still a violation', (_, damaged) => {
  expect(parseKnownFields(SERVER_EVENTS.entries.schema, { entries: [damaged] }).ok).toBe(false);
});
