import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isHiddenOrSystemFile } from '../../stores/foreign-files.ts';
import { ProgramError, reasonOf } from './program.ts';

/** Marks a folder as an export. It is written first, so an interrupted export can be repeated. */
const MARKER = 'quorum-call-site.txt';
const MARKER_TEXT = 'This folder was written by "quorum-call export-site". Exporting again updates it.\n';

/** The student's page needs a live class, and only our server knows how to serve precompressed files. */
const LEFT_OUT = /^join\.html$|\.(?:gz|br)$/;

/** Stands in for the server's header. It leaves out `frame-ancestors`, so that course pages can embed a lesson. */
const POLICY =
  "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'; object-src 'none'";

/** Shown where the page's scripts cannot run. */
const FILE_HINT =
  'If you opened this page from a folder on your computer, put the folder on a web host first.';

export type Exported = { readonly folder: string; readonly files: number; readonly bytes: number };

/** Copies the built pages to `folder`, made independent of their path. Throws ProgramError. */
export function exportSite(built: string, folder: string): Exported {
  if (!existsSync(path.join(built, 'solo.html')))
    throw new ProgramError(2, 'the pages are not built: run "npm run build" first');
  // Pages come last: whoever visits during an update finds every file that their page asks for.
  const files = readdirSync(built, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && !LEFT_OUT.test(entry.name))
    .map((entry) => path.relative(built, path.join(entry.parentPath, entry.name)))
    .sort((a, b) => Number(isPage(a)) - Number(isPage(b)));
  let bytes = 0;
  try {
    checkBuild(built, files);
    checkTarget(folder);
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, MARKER), MARKER_TEXT);
    for (const file of files) {
      const stored = readFileSync(path.join(built, file));
      const content = isPage(file) ? Buffer.from(staticPage(stored.toString())) : stored;
      mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      writeFileSync(path.join(folder, file), content);
      bytes += content.length;
    }
  } catch (error) {
    throw error instanceof ProgramError ? error : new ProgramError(2, `${folder}: ${reasonOf(error)}`);
  }
  return { folder: path.resolve(folder), files: files.length, bytes };
}

/** An interrupted build or an incomplete copy of one would make a site that does not start. */
function checkBuild(built: string, files: readonly string[]): void {
  for (const page of files.filter(isPage)) {
    const html = readFileSync(path.join(built, page), 'utf8');
    const assets = [...html.matchAll(/ (?:src|href)="\/(assets\/[^"]+)"/g)].map(([, file = '']) => file);
    const isPresent = (file: string) =>
      (statSync(path.join(built, file), { throwIfNoEntry: false })?.size ?? 0) > 0;
    const lost = html.includes('</html>') ? assets.find((file) => !isPresent(file)) : page;
    if (lost !== undefined)
      throw new ProgramError(
        2,
        `${lost} is missing or incomplete: run "npm run build", or install the package again`,
      );
  }
}

function checkTarget(folder: string): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory())
    throw new ProgramError(2, `${folder}: is a file; name a new or empty folder`);
  // Hidden files, such as .git or .nojekyll, belong to the web host.
  const present = readdirSync(folder).filter((name) => !isHiddenOrSystemFile(name));
  if (present.length > 0 && !present.includes(MARKER))
    throw new ProgramError(
      2,
      `${folder}: is not empty and is not an earlier export; name a new or empty folder`,
    );
}

/** The manual's pages, in a folder of their own, are static already. */
function isPage(file: string): boolean {
  return file.endsWith('.html') && path.dirname(file) === '.';
}

/** `client/src/ui/site.ts` reads the mark on the html element. */
function staticPage(html: string): string {
  return html
    .replace('<html ', '<html data-static-site ')
    .replace(/ (src|href)="\//g, ' $1="./')
    .replace(
      /<meta charset[^>]*>/,
      `$&\n    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />`,
    )
    .replace(/(class="unstarted">[^<]*)/, `$1${FILE_HINT}`);
}
