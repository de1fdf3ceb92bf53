import path from 'node:path';
import MessageFormat from '@messageformat/core';
import compileModule from '@messageformat/core/lib/compile-module.js';
import { normalizePath, type Plugin } from 'vite';
import { SOURCE_LANGUAGE } from '../../../client/src/text/catalogue.ts';
import { encodeTags } from '../../../client/src/text/message-tags.ts';
import {
  CATALOGUE_FILE,
  readCatalogue,
  readTranslation,
  translatedLanguages,
  translationFile,
  type Messages,
} from './catalogue-files.ts';
import { PSEUDO_LANGUAGE, pseudoTranslate } from './pseudo-language.ts';

const RUNTIME = normalizePath(path.join(import.meta.dirname, '../../../client/src/text/catalogue.ts'));
const CATALOGUE_ID = /\/client\/src\/(?:.+\/)?messages\.ts$/;
/** A virtual module beside a catalogue. Its name becomes that of its chunk. */
const TRANSLATION_ID = /\/client\/src\/(?:.+\/)?translation-([\w-]+)\.compiled$/;

/**
 * Compiles each `messages.ts` to plain functions, and each of its translations to a chunk of its own.
 * `englishOnly` is for bundles that cannot load further files: workers and saved reports.
 */
export function messages({ englishOnly = false } = {}): Plugin {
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
    resolveId: { filter: { id: TRANSLATION_ID }, handler: (id) => id },
    load: {
      filter: { id: [CATALOGUE_ID, TRANSLATION_ID] },
      handler(id) {
        const catalogue = path.join(path.dirname(id), CATALOGUE_FILE);
        const language = TRANSLATION_ID.exec(id)?.[1];
        this.addWatchFile(catalogue);
        if (language === undefined) {
          const languages = englishOnly ? [] : [...translatedLanguages(catalogue), PSEUDO_LANGUAGE];
          return catalogueModule(id, languages, this.environment.mode === 'dev');
        }
        const isPseudo = language === PSEUDO_LANGUAGE;
        const file = isPseudo ? catalogue : translationFile(catalogue, language);
        this.addWatchFile(file);
        const sources = isPseudo
          ? mapMessages(readCatalogue(catalogue), pseudoTranslate)
          : readTranslation(catalogue, language);
        return compile(file, sources, language, 'export const translation');
      },
    },
  };
}

/** The development server has no chunk loader to wait for translations, so it imports them up front. */
function catalogueModule(file: string, languages: readonly string[], isEager: boolean): string {
  const lines = [`import { createCatalogue } from ${JSON.stringify(RUNTIME)};`];
  const entries = languages.map((language, index) => {
    const module = JSON.stringify(`${path.posix.dirname(file)}/translation-${language}.compiled`);
    if (isEager) lines.push(`import * as translation${index} from ${module};`);
    return `${JSON.stringify(language)}: ${isEager ? `translation${index}` : `() => import(${module})`}`;
  });
  lines.push(compile(file, readCatalogue(file), SOURCE_LANGUAGE, 'const english'));
  lines.push(`export const t = /* @__PURE__ */ createCatalogue(english, { ${entries.join(', ')} });`);
  return lines.join('\n');
}

function compile(file: string, sources: Messages, language: string, declaration: string): string {
  const compiler = new MessageFormat(language);
  // The compiler's own error names neither the file nor the key.
  for (const [key, message] of Object.entries(sources)) {
    try {
      compiler.compile(message);
    } catch (cause) {
      throw new Error(`${file}: the message "${key}" is not valid ICU MessageFormat: ${String(cause)}`, {
        cause,
      });
    }
  }
  const code = compileModule(compiler, mapMessages(sources, encodeTags));
  return `${code.replace(/^export default/m, `${declaration} =`)};`;
}

function mapMessages(sources: Messages, change: (message: string) => string): Messages {
  return Object.fromEntries(Object.entries(sources).map(([key, message]) => [key, change(message)]));
}
