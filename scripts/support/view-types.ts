import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** The parts of events that have a TypeScript type but no schema. */
export type ViewTypes = {
  readonly byField: ReadonlyMap<string, string>;
  /** The types that a client of the live class needs, without comments. */
  readonly declarations: readonly string[];
  /** Each other type with its file. */
  readonly elsewhere: readonly string[];
};

const SHARED = path.join(import.meta.dirname, '../../shared');
const LIVE_CLASS_TYPES = ['CanvasView', 'PaintingView'];
const UNCHECKED_FIELD = /(\w+): (?:v\.nullable\()?uncheckedSchema<(?:readonly )?(\w+)(\[\])?>/g;

/** `known`: the types that the page prints from their schemas. */
export function readViewTypes(known: readonly string[]): ViewTypes {
  const byField = new Map<string, string>();
  const files = new Map<string, string>();
  for (const file of readdirSync(path.join(SHARED, 'wire'))
    .filter((name) => name.endsWith('.ts'))
    .sort()) {
    for (const [, field = '', type = '', brackets = ''] of read(`wire/${file}`).matchAll(UNCHECKED_FIELD)) {
      if ((byField.get(field) ?? type + brackets) !== type + brackets)
        throw new Error(`shared/wire/${file}: the field ${field} has another type in another event`);
      byField.set(field, type + brackets);
      files.set(type, fileOf(type, `wire/${file}`) ?? `wire/${file}`);
    }
  }

  // Follows the live class's types as far as they are declared for the wire, or are lists of words.
  const printed = new Map<string, string>();
  const pending = new Set(LIVE_CLASS_TYPES);
  for (const type of pending) {
    const file = files.get(type) ?? '';
    const declaration = declarationOf(type, file);
    if (declaration === null || !(file.startsWith('wire/') || /^[|\s]*"/.test(declaration))) continue;
    printed.set(type, `${type} = ${declaration}`);
    for (const [used] of declaration.matchAll(/\b[A-Z]\w+/g)) {
      const source = known.includes(used) ? null : fileOf(used, file);
      if (source === null) continue;
      files.set(used, source);
      pending.add(used);
    }
  }
  const elsewhere = [...files].filter(([type]) => !printed.has(type));
  return {
    byField,
    declarations: [...printed.values()],
    elsewhere: elsewhere.map(([type, file]) => `\`${type}\` (\`${file}\`)`).sort(),
  };
}

function read(file: string): string {
  return readFileSync(path.join(SHARED, file), 'utf8');
}

/** Where a type that `user` mentions is declared. Null for TypeScript's own, such as `Pick`. */
function fileOf(type: string, user: string): string | null {
  const source = read(user);
  if (source.includes(`type ${type} =`)) return user;
  const imported = new RegExp(String.raw`import [^;]*\b${type}\b[^;]* from '(\.[^']+)'`).exec(source)?.[1];
  return imported === undefined ? null : path.posix.join(path.posix.dirname(user), imported);
}

/** Prettier indents every line of a declaration but the first and a closing brace. */
function declarationOf(type: string, file: string): string | null {
  const body = new RegExp(String.raw`^(?:export )?type ${type} =(.*(?:\n[ }].*)*)`, 'm').exec(
    read(file),
  )?.[1];
  if (body === undefined) return null;
  return body
    .replace(/\s*\/\*\*[\s\S]*?\*\//g, '')
    .replaceAll('readonly ', '')
    .replaceAll("'", '"')
    .replace(/;(?=\s*\}|$)/g, '')
    .replaceAll(';', ',')
    .trim();
}
