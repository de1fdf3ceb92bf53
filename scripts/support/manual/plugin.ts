import path from 'node:path';
import type { Plugin } from 'vite';
import { manualFiles } from './pages.ts';
import { bundleScript, SCRIPTS } from './scripts.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

/** Puts docs/ among the pages, at `manual/`, so that a teacher can read it without internet access. */
export function manual(docs: string): Plugin {
  return {
    name: 'manual',
    async generateBundle() {
      const files = new Map(manualFiles(docs));
      for (const script of SCRIPTS) files.set(script, await bundleScript(script, docs));
      for (const [file, source] of files) {
        this.emitFile({ type: 'asset', fileName: `manual/${file}`, source });
      }
    },
    configureServer({ middlewares }) {
      middlewares.use('/manual', (request, response, next) => {
        const file = (request.url ?? '').slice(1);
        currentContentOf(file, docs).then((content) => {
          if (content === undefined) return next();
          response.setHeader('Content-Type', CONTENT_TYPES[path.extname(file)] ?? 'text/html');
          response.end(content);
        }, next);
      });
    },
  };
}

async function currentContentOf(file: string, docs: string): Promise<string | Buffer | undefined> {
  return SCRIPTS.includes(file) ? await bundleScript(file, docs) : manualFiles(docs).get(file);
}
