// Packs the build, its dependencies and Node.js for Windows into a ZIP file that needs no installation. The
// dependencies have no native code, so this runs on any system.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ensureBuilt, ensureInstalled, fail, root } from './prepare.mjs';

const LAUNCHER = String.raw`@echo off
setlocal
title Quorum Call
if not exist "%~dp0node\node.exe" goto zipped
if not defined DATA_DIR set "DATA_DIR=%~dp0quorum-call-data"
"%~dp0node\node.exe" "%~dp0app\bin\quorum-call.mjs" %*
set STATUS=%errorlevel%
rem After a double click, the window would close before an error could be read.
if not "%STATUS%"=="0" if "%~1"=="" pause
exit /b %STATUS%

:zipped
echo Right-click the ZIP file and choose Extract All. Then start quorum-call in the new folder.
pause
exit /b 1
`;

const README = `Quorum Call for Windows

1. Right-click the ZIP file, choose Properties, and tick Unblock if it is there. Otherwise Windows may refuse to start
   quorum-call.cmd. If you have already extracted the file, extract it again afterwards.
2. Extract the whole ZIP file.
3. Double-click quorum-call.cmd. If the firewall asks, allow Node.js, or phones cannot connect.
4. Open the address that the window shows after "Open a classroom": hold Ctrl and click it, or copy it into your
   browser. That page links to the manual. Plain http://localhost:3000/ also works for teaching, but cannot list other
   browsers' classes or share the server over the internet.

Keep the window open during class. Press Ctrl-C in it to stop.
A click in the window can select text, which pauses the class for everybody. Press Esc in the window to resume.

Classes are stored in the folder quorum-call-data. To upgrade, extract the new version and move that folder into it.
`;

const [nodeFolder, output, ...extra] = process.argv.slice(2);
if (output === undefined || !output.endsWith('.zip') || extra.length > 0)
  fail('Usage: node scripts/windows-zip.mjs NODE_FOLDER OUTPUT.zip');

const entries = { 'quorum-call.cmd': withCrlf(LAUNCHER), 'README.txt': withCrlf(README) };
for (const name of ['node.exe', 'LICENSE']) {
  const file = path.join(nodeFolder, name);
  if (!existsSync(file)) fail(`${file} is missing. Name a folder with an extracted Node.js for Windows.`);
  entries[`node/${name}`] = readFileSync(file);
}

ensureInstalled();
if (!ensureBuilt()) fail('The build failed: see the messages above.');
for (const file of appFiles()) entries[`app/${file}`] = readFileSync(path.join(root, file));
const { zipSync } = await import('fflate');
writeFileSync(output, zipSync(entries));
console.log(`${output}: ${Object.keys(entries).length} files`);

function appFiles() {
  const own = readJson('package.json').files.filter((pattern) => !pattern.startsWith('!'));
  const dependencies = Object.entries(readJson('package-lock.json').packages)
    .filter(([folder, entry]) => folder !== '' && isNeededToRun(entry))
    .map(([folder]) => folder);
  // Source maps and types are most of the files, and Explorer extracts each one slowly.
  const files = [...own, ...dependencies].flatMap(filesIn).filter((file) => !/\.(map|[cm]?ts)$/.test(file));
  return ['package.json', 'LICENSE', ...files];
}

/** The lock file can list an extraneous package, which `npm ci` does not install. */
function isNeededToRun({ dev, optional, devOptional, extraneous }) {
  return !(dev || optional || devOptional || extraneous);
}

function filesIn(folder) {
  return readdirSync(path.join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'));
}

function readJson(file) {
  return JSON.parse(readFileSync(path.join(root, file), 'utf8'));
}

function withCrlf(text) {
  return Buffer.from(text.replaceAll('\n', '\r\n'));
}
