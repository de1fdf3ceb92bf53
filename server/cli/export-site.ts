import path from 'node:path';
import { projectRoot } from '../project.ts';
import { exportSite } from './support/static-site.ts';
import { parseArguments, ProgramError, runProgram, usageOf, type Manual } from './support/program.ts';

const MANUAL: Manual = {
  name: 'export-site',
  usage: ['FOLDER'],
  text: `Writes a static site to FOLDER: the start page, lesson previews, the lesson editor, Try it alone, homework
and the replay of recording files. It works on any web host, under any path, over HTTP or HTTPS, but not
from file://. Live classes need the server. Prints a summary as JSON.

FOLDER must be new, empty, or an earlier export, which is updated in place.

  --help, --version

Exit status: 0 success, 2 unusable folder or invalid option.`,
};

await runProgram(MANUAL, (args) => exportSite(path.join(projectRoot(), 'dist/client'), readFolder(args)));

function readFolder(args: string[]): string {
  const { positionals } = parseArguments(MANUAL, args, {});
  const [folder = '', ...more] = positionals;
  if (folder === '' || more.length > 0) throw new ProgramError(2, usageOf(MANUAL));
  return folder;
}
