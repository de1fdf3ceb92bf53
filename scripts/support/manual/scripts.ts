import path from 'node:path';
import { build } from 'rolldown';
import type { Section } from '#client/manual/search-index.ts';
import { BROWSERS } from '../build/browsers.ts';
import { plainTextOf } from './html.ts';
import { FRONT_PAGE, readPages } from './markdown.ts';

/** The entries in `client/manual`, by the names of their bundles. */
export const SCRIPTS: readonly string[] = ['page.js', 'search.js'];

/** A classic script with its data inside, because a page that is opened from a folder can load no module or JSON. */
export async function bundleScript(script: string, docs: string): Promise<string> {
  const define: Record<string, string> =
    script === 'search.js' ? { MANUAL_SECTIONS: JSON.stringify(searchableSections(docs)) } : {};
  const { output } = await build({
    input: path.join(import.meta.dirname, '../../../client/manual', script.replace(/\.js$/, '.ts')),
    transform: { target: BROWSERS, define },
    output: { format: 'iife', minify: true },
    checks: { bundlerTimings: false },
    write: false,
  });
  return output[0].code;
}

/** The front page is left out, because it only names the others. */
export function searchableSections(docs: string): Section[] {
  return readPages(docs)
    .filter(({ address }) => address !== FRONT_PAGE)
    .flatMap(({ address, title, sections }) =>
      sections.map(({ level, anchor, heading, html }) => ({
        address: level === 1 ? address : `${address}#${anchor}`,
        page: title,
        heading: level === 1 ? '' : heading,
        text: plainTextOf(html),
      })),
    );
}
