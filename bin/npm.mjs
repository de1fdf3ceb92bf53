// node bin/npm.mjs NAME: what package.json has npm run, in a checkout and in the installed package alike. A checkout has
// a script for it, which installs and builds. The package is built already, and can only be started.

import { existsSync } from 'node:fs';

const SCRIPTS = { start: '../scripts/start.mjs', package: '../scripts/package.mjs' };

const [name] = process.argv.splice(2, 1);
const script = new URL(SCRIPTS[name], import.meta.url);
if (existsSync(script)) await import(script.href);
else if (name === 'start') await import('./quorum-call.mjs');
