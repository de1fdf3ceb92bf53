import path from 'node:path';
import type { Plugin } from 'vite';
import { manualFiles } from './pages.ts';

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
    generateBundle() {
      for (const [file, source] of manualFiles(docs)) {
        this.emitFile({ type: 'asset', fileName: `manual/${file}`, source });
      }
    },
    configureServer({ middlewares }) {
      middlewares.use('/manual', (request, response, next) => {
        const file = (request.url ?? '').slice(1);
        const content = manualFiles(docs).get(file);
        if (content === undefined) return next();
        response.setHeader('Content-Type', CONTENT_TYPES[path.extname(file)] ?? 'text/html');
        response.end(content);
      });
    },
  };
}
