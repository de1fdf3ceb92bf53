import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse, type Expression, type Program } from 'acorn';
import * as v from 'valibot';

export type Messages = Record<string, string>;

export const CATALOGUE_FILE = 'messages.ts';
const TRANSLATION_FILE = /^messages\.([\w-]+)\.json$/;

/** The English messages of a `messages.ts`, read without running it. */
export function readCatalogue(file: string): Messages {
  const fail = (problem: string): never => {
    throw new Error(`${file}: ${problem}. See docs/internals/messages.md.`);
  };
  const sources = definedMessages(
    parse(readFileSync(file, 'utf8'), { ecmaVersion: 'latest', sourceType: 'module' }),
  );
  if (sources?.type !== 'ObjectExpression')
    return fail('a catalogue holds only its import and `export const t = defineMessages({ … })`');
  return Object.fromEntries(
    sources.properties.map((property) => {
      if (property.type !== 'Property' || property.computed) return fail('keys must be written out');
      const { key, value } = property;
      const name = key.type === 'Identifier' ? key.name : key.type === 'Literal' ? String(key.value) : '';
      if (value.type !== 'Literal' || typeof value.value !== 'string')
        return fail(`the message "${name}" must be one quoted string`);
      return [name, value.value];
    }),
  );
}

function definedMessages({ body }: Program): Expression | undefined {
  const statement = body[1];
  if (body.length !== 2 || statement?.type !== 'ExportNamedDeclaration') return undefined;
  if (statement.declaration?.type !== 'VariableDeclaration') return undefined;
  const [{ id, init } = {}] = statement.declaration.declarations;
  if (id?.type !== 'Identifier' || id.name !== 't' || init?.type !== 'CallExpression') return undefined;
  const [argument] = init.arguments;
  return argument?.type === 'SpreadElement' ? undefined : argument;
}

/** The languages that have a `messages.<language>.json` beside this catalogue. */
export function translatedLanguages(catalogue: string): string[] {
  return readdirSync(path.dirname(catalogue))
    .flatMap((name) => TRANSLATION_FILE.exec(name)?.[1] ?? [])
    .sort();
}

export function translationFile(catalogue: string, language: string): string {
  return path.join(path.dirname(catalogue), `messages.${language}.json`);
}

export function readTranslation(catalogue: string, language: string): Messages {
  const file = translationFile(catalogue, language);
  try {
    return v.parse(v.record(v.string(), v.string()), JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    throw new Error(`${file}: a translation must be a JSON object of strings.`, { cause });
  }
}
