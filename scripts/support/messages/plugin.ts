import path from 'node:path';
import MessageFormat from '@messageformat/core';
import compileModule from '@messageformat/core/lib/compile-module.js';
import { normalizePath, type Plugin } from 'vite';
import { SOURCE_LANGUAGE } from '../../../client/src/text/catalogue.ts';
import { encodeTags } from '../../../client/src/text/message-tags.ts';
import {
  readCatalogue,
  readTranslation,
  translatedLanguages,
  translationFile,
  type Messages,
} from './catalogue-files.ts';
import { PSEUDO_LANGUAGE, pseudoTranslate } from './pseudo-language.ts';

const RUNTIME = normalizePath(path.join(import.meta.dirname, '../../../client/src/text/catalogue.ts'));
const CATALOGUE_ID = /\/client\/src\/(?:.+\/)?messages\.ts(?:\?language=([\w-]+))?$/;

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
    load: {
      filter: { id: CATALOGUE_ID },
      handler(id) {
        const [file = id] = id.split('?');
        const language = CATALOGUE_ID.exec(id)?.[1];
        this.addWatchFile(file);
        if (language === undefined) {
          const languages = englishOnly ? [] : [...translatedLanguages(file), PSEUDO_LANGUAGE];
          return catalogueModule(file, languages, this.environment.mode === 'dev');
        }
        if (language !== PSEUDO_LANGUAGE) this.addWatchFile(translationFile(file, language));
        const sources =
          language === PSEUDO_LANGUAGE
            ? mapMessages(readCatalogue(file), pseudoTranslate)
            : readTranslation(file, language);
        return compile(sources, language, 'export const translation');
      },
    },
  };
}

/** The development server has no chunk loader to wait for translations, so it imports them up front. */
function catalogueModule(file: string, languages: readonly string[], isEager: boolean): string {
  const lines = [`import { createCatalogue } from ${JSON.stringify(RUNTIME)};`];
  const entries = languages.map((language, index) => {
    const module = JSON.stringify(`${file}?language=${language}`);
    if (isEager) lines.push(`import * as translation${index} from ${module};`);
    return `${JSON.stringify(language)}: ${isEager ? `translation${index}` : `() => import(${module})`}`;
  });
  lines.push(compile(readCatalogue(file), SOURCE_LANGUAGE, 'const english'));
  lines.push(`export const t = /* @__PURE__ */ createCatalogue(english, { ${entries.join(', ')} });`);
  return lines.join('\n');
}

function compile(sources: Messages, language: string, declaration: string): string {
  const code = compileModule(new MessageFormat(language), mapMessages(sources, encodeTags));
  return `${code.replace(/^export default/m, `${declaration} =`)};`;
}

function mapMessages(sources: Messages, change: (message: string) => string): Messages {
  return Object.fromEntries(Object.entries(sources).map(([key, message]) => [key, change(message)]));
}
