import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse, type Expression, type Program } from 'acorn';

export type Messages = Record<string, string>;

export const CATALOGUE_FILE = 'messages.ts';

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

export function findCatalogues(client: string): string[] {
  const source = path.join(client, 'src');
  return readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === CATALOGUE_FILE)
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort()
    .map((file) => path.join(source, file));
}

/** A catalogue's folder within `client/src`, which identifies it in translations. */
export function folderOf(catalogue: string): string {
  return path.posix.dirname(catalogue.replaceAll(path.sep, '/').replace(/^.*\/client\/src\//, ''));
}
