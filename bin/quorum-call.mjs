#!/usr/bin/env node
// The command of the installed package. It has the built program beside it: nothing is installed or built here.

import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { COMMANDS, HELP, USAGE } from './help.mjs';
import { requireNode } from './node-version.mjs';
import { stopWithNpm } from './stop-with-npm.mjs';

/** Options of the server, and the settings that they stand for. */
const SETTINGS = { port: 'PORT', host: 'HOST', data: 'DATA_DIR', 'public-url': 'PUBLIC_URL' };

requireNode();
const built = (file) => new URL(`../dist/server/${file}`, import.meta.url);
if (!existsSync(built('main.js'))) {
  fail(
    `Quorum Call has not been built. In a checkout, run npm start. After installing from a git URL, allow the
package's "prepare" script: npm install-scripts approve quorum-call`,
    1,
  );
}
process.env.NODE_ENV ??= 'production';
// A folder of its own: where people start it, there may be a folder called data already.
process.env.DATA_DIR ||= 'quorum-call-data';

const [command, ...others] = process.argv.slice(2);
if (Object.hasOwn(COMMANDS, command)) {
  // The program finds its arguments where it expects them.
  process.argv.splice(2, 1);
  await import(built(`cli/${command}.js`).href);
} else {
  await serve(command === 'serve' ? others : process.argv.slice(2));
}

async function serve(args) {
  const given = readOptions(args);
  if (given.help) return console.log(HELP);
  if (given.version) {
    const text = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
    return console.log(JSON.parse(text).version);
  }
  for (const [option, setting] of Object.entries(SETTINGS)) {
    if (given[option] !== undefined) process.env[setting] = given[option];
  }
  process.argv.splice(2);
  if (given.share) process.argv.push('--share');
  await import(built('main.js').href);
  // By a script of theirs, or by npx.
  if (process.env.npm_lifecycle_event !== undefined) stopWithNpm();
}

function readOptions(args) {
  const settings = Object.keys(SETTINGS).map((option) => [option, { type: 'string' }]);
  const options = {
    ...Object.fromEntries(settings),
    share: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
    version: { type: 'boolean' },
  };
  try {
    return parseArgs({ args, options }).values;
  } catch (error) {
    return fail(`${error.message}\n${USAGE}`, 2);
  }
}

function fail(message, status) {
  console.error(message);
  process.exit(status);
}
