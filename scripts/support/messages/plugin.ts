import { readFileSync } from 'node:fs';
import path from 'node:path';
import MessageFormat from '@messageformat/core';
import compileModule from '@messageformat/core/lib/compile-module.js';
import { parse, type AnyNode, type Node, type Property } from 'acorn';
import { normalizePath, type Plugin } from 'vite';
import { SOURCE_LANGUAGE } from '../../../client/src/text/catalogue.ts';
import { encodeTags } from '../../../client/src/text/message-tags.ts';
import { findCatalogues, folderOf, readCatalogue, type Messages } from './catalogue-files.ts';
import { PSEUDO_LANGUAGE, pseudoTranslate } from './pseudo-language.ts';
import { reachableCatalogues } from './reachable-catalogues.ts';
import {
  readTranslation,
  translatedLanguages,
  translatedMessages,
  translationPath,
} from './translation-files.ts';

type Translator = (catalogue: string, english: Messages) => Messages;

const RUNTIME = normalizePath(path.join(import.meta.dirname, '../../../client/src/text/catalogue.ts'));
const CATALOGUE_ID = /\/client\/src\/(?:.+\/)?messages\.ts$/;
const LANGUAGES_ID = /\/client\/src\/text\/languages\.ts$/;
/** A virtual module with a whole language. Its name becomes that of its chunk. */
const TRANSLATION_ID = /\/client\/src\/text\/translation-([\w-]+)\.compiled$/;

/** The bundles of a build share most catalogues. These spare the later ones the work. */
const validMessages = new Set<string>();
const compiledCatalogues = new Map<string, { readonly source: string; readonly code: string }>();

/**
 * Compiles each `messages.ts` to plain functions, and each language to one chunk.
 * `englishOnly` is for bundles that cannot load further files: workers and saved reports.
 */
export function messages({ englishOnly = false } = {}): Plugin {
  let onlyPage: string | null = null;

  /** A build with one page, the phone's, leaves out the catalogues of the others. */
  function cataloguesIn(client: string): string[] {
    return onlyPage === null ? findCatalogues(client) : reachableCatalogues(onlyPage, client);
  }

  return {
    name: 'messages',
    enforce: 'pre',
    config: () => ({
      // The development server would otherwise find these late, and reload the page.
      optimizeDeps: {
        include: ['', '/lib/cardinals', '/lib/plurals', '/lib/formatters'].map(
          (part) => `@messageformat/runtime${part}`,
        ),
      },
    }),
    configResolved({ command, build: { rolldownOptions } }) {
      const { input } = rolldownOptions;
      onlyPage = command === 'build' && typeof input === 'string' ? path.resolve(input) : null;
    },
    resolveId: { filter: { id: TRANSLATION_ID }, handler: (id) => id },
    load: {
      filter: { id: [CATALOGUE_ID, LANGUAGES_ID, TRANSLATION_ID] },
      handler(id) {
        if (LANGUAGES_ID.test(id)) return englishOnly ? null : languagesModule(path.posix.dirname(id));
        const language = TRANSLATION_ID.exec(id)?.[1];
        if (language === undefined) {
          this.addWatchFile(id);
          return cachedCatalogueModule(id);
        }
        const client = path.join(id, '../../..');
        const catalogues = cataloguesIn(client);
        for (const catalogue of catalogues) this.addWatchFile(catalogue);
        if (language !== PSEUDO_LANGUAGE) this.addWatchFile(translationPath(client, language));
        return translationModule(catalogues, language, createTranslator(client, language));
      },
    },
  };
}

function cachedCatalogueModule(file: string): string {
  const source = readFileSync(file, 'utf8');
  const cached = compiledCatalogues.get(file);
  const code = cached?.source === source ? cached.code : catalogueModule(file);
  compiledCatalogues.set(file, { source, code });
  return code;
}

function catalogueModule(file: string): string {
  const english = checked(file, readCatalogue(file), SOURCE_LANGUAGE);
  return [
    `import { createCatalogue } from ${JSON.stringify(RUNTIME)};`,
    compile(english, SOURCE_LANGUAGE, 'const english'),
    `export const t = /* @__PURE__ */ createCatalogue(english, ${JSON.stringify(folderOf(file))});`,
  ].join('\n');
}

function languagesModule(folder: string): string {
  const tags = [...translatedLanguages(path.join(folder, '../..')), PSEUDO_LANGUAGE];
  const languages = tags.map((tag) => {
    const name = tag === PSEUDO_LANGUAGE ? null : nativeName(tag);
    const module = JSON.stringify(`${folder}/translation-${tag}.compiled`);
    return `{ tag: ${JSON.stringify(tag)}, name: ${JSON.stringify(name)}, load: () => import(${module}) }`;
  });
  return `export const TRANSLATED_LANGUAGES = [${languages.join(', ')}];`;
}

function nativeName(tag: string): string {
  const name = new Intl.DisplayNames(tag, { type: 'language' }).of(tag) ?? tag;
  return name.charAt(0).toLocaleUpperCase(tag) + name.slice(1);
}

function translationModule(catalogues: readonly string[], language: string, translate: Translator): string {
  const folders = catalogues.map((catalogue) => {
    const english = readCatalogue(catalogue);
    const translated = translate(catalogue, english);
    const byPosition = Object.keys(english).flatMap((key, position) =>
      translated[key] === undefined ? [] : [[position, translated[key]] as const],
    );
    return [folderOf(catalogue), Object.fromEntries(byPosition)] as const;
  });
  return asArrays(compile(Object.fromEntries(folders), language, 'export const translation'));
}

function createTranslator(client: string, language: string): Translator {
  if (language === PSEUDO_LANGUAGE)
    return (catalogue, english) => checked(catalogue, mapMessages(english, pseudoTranslate), language);
  const file = translationPath(client, language);
  const translation = readTranslation(file);
  return (catalogue, english) => checked(file, translatedMessages(translation, catalogue, english), language);
}

/** The compiler writes only objects, so a folder comes out as `{ 0: …, 2: … }`. This makes it `[…, , …]`. */
function asArrays(code: string): string {
  const { body } = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  const statement = body.at(-1);
  const declaration = statement?.type === 'ExportNamedDeclaration' ? statement.declaration : null;
  const folders = declaration?.type === 'VariableDeclaration' ? declaration.declarations[0]?.init : null;
  if (folders?.type !== 'ObjectExpression') throw new Error('The message compiler’s output has changed.');
  const sourceOf = ({ start, end }: Node): string => code.slice(start, end);
  const arrays = propertiesOf(folders).map(({ key, value }) => {
    const functions: string[] = [];
    for (const message of propertiesOf(value))
      functions[Number(sourceOf(message.key).replaceAll('"', ''))] = sourceOf(message.value);
    return `${sourceOf(key)}: [${functions.join(',\n')}]`;
  });
  return `${code.slice(0, folders.start)}{ ${arrays.join(',\n')} };`;
}

function propertiesOf(node: AnyNode): Property[] {
  return node.type === 'ObjectExpression' ? node.properties.filter((one) => one.type === 'Property') : [];
}

/** With their tags encoded. The compiler's own error names neither the file nor the key. */
function checked(file: string, sources: Messages, language: string): Messages {
  const compiler = new MessageFormat(language);
  for (const [key, message] of Object.entries(sources)) {
    if (validMessages.has(`${language} ${message}`)) continue;
    try {
      compiler.compile(message);
      validMessages.add(`${language} ${message}`);
    } catch (cause) {
      throw new Error(`${file}: the message "${key}" is not valid ICU MessageFormat: ${String(cause)}`, {
        cause,
      });
    }
  }
  return mapMessages(sources, encodeTags);
}

function compile(
  sources: Messages | Record<string, Messages>,
  language: string,
  declaration: string,
): string {
  const code = compileModule(new MessageFormat(language), sources);
  return `${code.replace(/^export default/m, `${declaration} =`)};`;
}

function mapMessages(sources: Messages, change: (message: string) => string): Messages {
  return Object.fromEntries(Object.entries(sources).map(([key, message]) => [key, change(message)]));
}
