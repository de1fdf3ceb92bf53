import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { PACKAGE_LIST, type PackageList } from '../../shared/site/scorm-package.ts';

/** A package holds homework, which never opens these pages, or what only they refer to. */
const UNUSED_PAGES =
  /^(?:Workbench|workspace|DeckPage|Challenge|Check|Console|Editor|Home|JoinPage|LessonPreview|Recordings|Revision)\b/;

/** Lists what solo.html needs, for SCORM packages. */
export function packageList(): Plugin {
  return {
    name: 'package-list',
    writeBundle({ dir = '' }) {
      const page = readFileSync(path.join(dir, 'solo.html'), 'utf8');
      const pane = readFileSync(path.join(dir, 'pane.html'), 'utf8');
      // A class that was begun with an earlier package finishes on its own engine.
      const engines = readdirSync(path.join(dir, 'engines')).map((file) => `engines/${file}`);
      const files = [
        'icon.svg',
        'inter-licence.txt',
        'retry-start.js',
        ...engines,
        ...assetsReachedFrom(page + pane, dir),
      ];
      const list: PackageList = { page, pane, files };
      writeFileSync(path.join(dir, PACKAGE_LIST), JSON.stringify(list));
    },
  };
}

/** Goes by file names in the text, because the bundle's own graph leaves out what workers and styles load. */
function assetsReachedFrom(page: string, built: string): string[] {
  const unreached = new Set(readdirSync(path.join(built, 'assets')));
  const reached: string[] = [];
  const texts = [page];
  for (const text of texts) {
    for (const name of text.split(/[^\w.-]+/)) {
      if (!unreached.delete(name) || UNUSED_PAGES.test(name)) continue;
      reached.push(`assets/${name}`);
      if (/\.(?:js|css)$/.test(name)) texts.push(readFileSync(path.join(built, 'assets', name), 'utf8'));
    }
  }
  return reached.sort();
}
