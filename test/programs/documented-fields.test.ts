import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { Command } from '#shared/engine/command.ts';
import { Cue } from '#shared/wire/classroom.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { CLIENT_EVENTS } from '#shared/wire/events.ts';
import { RefusalCode } from '#shared/wire/refusals.ts';

const read = (page: string): string => readFileSync(path.join(import.meta.dirname, page), 'utf8');
const wire = read('../../docs/reference/wire.md');
const formats = read('../../docs/reference/formats.md');

const namesIn = (cell: string): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name);

/** The rows of every table whose header begins with `header`: one for each name in the first column. */
function rowsOf(page: string, header: string) {
  return page
    .split('\n\n')
    .filter((block) => block.startsWith(header))
    .flatMap((table) => table.trim().split('\n').slice(2))
    .map((line) => line.split('|').slice(1))
    .flatMap(([names, fields, third]) =>
      namesIn(names).map((name) => ({ name, fields: namesIn(fields), third: third.trim() })),
    );
}

function fieldsOf({ entries }): string[] {
  return Object.keys(entries)
    .filter((name) => name !== 'kind')
    .map((name) => (entries[name].type === 'optional' ? `${name}?` : name));
}

function optionsOf(variant) {
  return variant.options.flatMap((option) => (option.type === 'variant' ? optionsOf(option) : [option]));
}

/** The pages may send further optional fields, which are not promised to programs. */
function expectDocumented(name: string, documented: string[], schema): void {
  const fields = fieldsOf(schema).filter((field) => !field.endsWith('?') || documented.includes(field));
  expect([name, ...documented.toSorted()]).toEqual([name, ...fields.toSorted()]);
}

test('the protocol page has the current version and every code of a refusal', () => {
  expect(new Set(wire.match(/(?<=wire: |version )\d+/g))).toEqual(new Set([String(WIRE_VERSION)]));
  const codes = rowsOf(wire, '| `code` |').map(({ name }) => name);
  expect(codes.sort()).toEqual(RefusalCode.options.toSorted());
});

test('each documented request has its real fields and rate limit', () => {
  const requests = rowsOf(wire, '| Request |');
  expect(requests).toHaveLength(9);
  for (const { name, fields, third } of requests) {
    const { schema, limit } = CLIENT_EVENTS[name];
    expectDocumented(name, fields, schema);
    expect([name, third]).toEqual([name, `${limit.perSecond}/${limit.burst}`]);
  }
});

test('each documented cue has its real fields', () => {
  const cues = rowsOf(wire, '| Cue |');
  expect(cues).toHaveLength(8);
  for (const { name, fields } of cues) {
    const schema = optionsOf(Cue).find(({ entries }) => entries.kind.literal === name);
    expectDocumented(name, fields, schema);
  }
});

test('the recording’s format lists every command with all its fields', () => {
  const documented = rowsOf(formats, '| `kind` | Fields |').map(({ name, fields }) => [name, fields.sort()]);
  const real = optionsOf(Command).map((option) => [option.entries.kind.literal, fieldsOf(option).sort()]);
  expect(Object.fromEntries(documented)).toEqual(Object.fromEntries(real));
});
