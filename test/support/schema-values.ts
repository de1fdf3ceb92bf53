import * as v from 'valibot';

/** Values for the fields that a schema cannot describe, such as the current act or a student's ID, by field name. */
export type Hints = Readonly<Record<string, () => unknown>>;
type Chance = (bound: number) => number;

const TEXTS = [
  'red',
  'A',
  'B',
  'n1',
  'n2',
  'colour',
  'toString',
  '__proto__',
  '',
  ' padded ',
  'Zoë 😀',
  '"\\\n',
];
const NUMBERS = [0, 0, 1, 1, 2, 3, 5, 20, 100, 1000, -1, 0.5, 2 ** 31, Number.MAX_SAFE_INTEGER];
const TRIES = 20;
const DEPTH_MAX = 8;

/** A value that the schema accepts, drawn by walking it. Undefined if none was found. */
export function drawValid(schema, chance: Chance, hints: Hints, field = '', depth = 0): unknown {
  for (let tries = 0; tries < (depth < 3 ? TRIES : 3); tries++) {
    const isHinted = field in hints && chance(10) > 0;
    const value = isHinted ? hints[field]() : drawShape(schema, chance, hints, field, depth);
    if (v.is(schema, value)) return value;
  }
  return undefined;
}

function drawShape(schema, chance: Chance, hints: Hints, field: string, depth: number): unknown {
  const pick = (items) => items[chance(items.length)];
  const draw = (part, name = field) => drawValid(part, chance, hints, name, depth + 1);
  const some = (one) => Array.from({ length: chance(4) }, one);
  if (depth > DEPTH_MAX) return undefined;
  if (schema.entries !== undefined) {
    const entries = Object.entries(schema.entries).map(([name, entry]) => [name, draw(entry, name)]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }
  switch (schema.type) {
    case 'variant':
    case 'union':
      return drawShape(pick(schema.options), chance, hints, field, depth);
    case 'picklist':
      return pick(schema.options);
    case 'literal':
      return schema.literal;
    case 'optional':
      return chance(2) === 0 ? undefined : draw(schema.wrapped);
    case 'nullable':
    case 'nullish':
      return chance(3) === 0 ? null : draw(schema.wrapped);
    case 'array':
      return some(() => draw(schema.item, `${field}[]`));
    case 'tuple':
      return schema.items.map((item) => draw(item, `${field}[]`));
    case 'record':
      return Object.fromEntries(
        some(() => [draw(schema.key, `${field}.key`), draw(schema.value, `${field}.value`)]),
      );
    case 'boolean':
      return chance(2) === 0;
    case 'number':
      return pick(NUMBERS);
    case 'string':
      return pick(TEXTS);
    default:
      return undefined;
  }
}
