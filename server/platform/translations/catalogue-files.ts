import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse, type Expression, type Program } from 'acorn';

export type Messages = Record<string, string>;

const CATALOGUE_FILE = 'messages.ts';
/** The `messages.ts` of a simulated system has those of its protocol. */
export const PROTOCOL_MESSAGES = /\/shared\/systems\//;
/** Within `client`. The build reads this catalogue itself, and its keys are the workloads' own names. */
export const WORKLOAD_NAMES = 'src/text/workload-names/messages.ts';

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

/** The catalogues of the pages, and then those of `shared/`. */
export function findCatalogues(client: string): string[] {
  return [...cataloguesIn(path.join(client, 'src')), ...findSharedCatalogues(client)];
}

export function findSharedCatalogues(client: string): string[] {
  const shared = path.join(client, '../shared');
  return existsSync(shared) ? cataloguesIn(shared) : [];
}

function cataloguesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort()
    .map((file) => path.join(folder, file))
    .filter(isCatalogue);
}

export function isCatalogue(file: string): boolean {
  const normalized = file.replaceAll(path.sep, '/');
  return path.basename(file) === CATALOGUE_FILE && !PROTOCOL_MESSAGES.test(normalized);
}

/** What identifies a catalogue in translations: its folder within `client/src`, or `shared/…`. */
export function folderOf(catalogue: string): string {
  const file = catalogue.replaceAll(path.sep, '/');
  return path.posix.dirname(file.replace(/^.*\/(?:client\/src\/|(?=shared\/))/, ''));
}
