import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { COMMANDS, HELP } from '../../bin/help.mjs';

const root = path.join(import.meta.dirname, '../..');

const INTRODUCTION = `# Command line

This page is generated from each command's \`--help\` by \`npm run docs\`.

| Installation | How to run a command |
|---|---|
| package | \`quorum-call COMMAND ARGUMENTS\` |
| checkout | \`npm run --silent COMMAND -- ARGUMENTS\` |
| checkout, in PowerShell | \`npm.cmd run --silent COMMAND -- ARGUMENTS\`, because plain \`npm\` can drop the options after \`--\` |
| Docker Compose | \`docker compose exec app node bin/quorum-call.mjs COMMAND ARGUMENTS\` |

Results go to standard output and errors to standard error. Commands and their options [stay stable](stability.md) from release to release. See also the [settings](../operating/configuration.md), [backup and restore](../operating/backup.md) and the [file formats](formats.md).
`;

/** docs/reference/cli.md. Starts every command once. */
export function cliText(): string {
  const sections = Object.keys(COMMANDS).map((name) => section(name, helpOf(name)));
  return [INTRODUCTION, section('quorum-call', HELP), ...sections].join('\n');
}

function helpOf(command: string): string {
  const args = ['scripts/run.mjs', `server/cli/${command}.ts`, '--help'];
  return execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }).trimEnd();
}

function section(title: string, help: string): string {
  return `## ${title}\n\n\`\`\`text\n${help}\n\`\`\`\n`;
}
