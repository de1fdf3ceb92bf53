import path from 'node:path';
import type { Plugin } from 'vite';
import { manualFiles } from './pages.ts';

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
        const extension = path.extname(file).slice(1);
        response.setHeader('Content-Type', `${extension === 'png' ? 'image' : 'text'}/${extension}`);
        response.end(content);
      });
    },
  };
}
