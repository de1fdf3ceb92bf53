import path from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '../project.ts';
import { exportSite } from './support/static-site.ts';
import { ProgramError, reasonOf, runProgram, usageOf, type Manual } from './support/program.ts';

const MANUAL: Manual = {
  name: 'export-site',
  usage: ['FOLDER'],
  text: `Writes a static site to FOLDER: the start page, lesson previews, the lesson editor, Try it alone, homework
and the replay of recording files. It works on any web host, under any path, over HTTP or HTTPS, but not
from file://. Live classes need the server. Prints what was written as one JSON object.

FOLDER must be new, empty, or an earlier export, which is updated in place.

  --help, --version

Exit status: 0 ok, 2 the folder cannot be used or an option is wrong.`,
};

await runProgram(MANUAL, (args) => exportSite(path.join(projectRoot(), 'dist/client'), readFolder(args)));

function readFolder(args: string[]): string {
  let positionals;
  try {
    ({ positionals } = parseArgs({ args, allowPositionals: true }));
  } catch (error) {
    throw new ProgramError(2, `${reasonOf(error)}\n${usageOf(MANUAL)}`);
  }
  const [folder = '', ...more] = positionals;
  if (folder === '' || more.length > 0) throw new ProgramError(2, usageOf(MANUAL));
  return folder;
}
