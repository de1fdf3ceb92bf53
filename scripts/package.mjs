// npm runs this when it makes a package of the project: for "npm pack", and when somebody installs it from git. It also
// does after "npm install" in a checkout. "npm ci" is left alone: what comes after it builds by itself.

import { ensureBuilt, ensureInstalled, fail } from './prepare.mjs';

if (process.env.npm_command !== 'ci') {
  ensureInstalled();
  if (!ensureBuilt()) fail('The build failed: see the messages above.');
}
