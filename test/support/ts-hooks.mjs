import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
const CACHE = fileURLToPath(new URL('../../node_modules/.cache/ts-hooks', import.meta.url));
/** Everything besides a file's own text and address that decides what it compiles to. */
const COMPILER = `${require('rolldown/package.json').version}\n${readFileSync(new URL(import.meta.url), 'utf8')}`;

/** Node's `load` hook: compiles a TypeScript file, or takes the result from a cache that is keyed by content. */
export async function load(url, context, nextLoad) {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return nextLoad(url, context);
  const text = readFileSync(new URL(url), 'utf8');
  const entry = path.join(CACHE, createHash('sha256').update(`${COMPILER}\n${url}\n${text}`).digest('hex'));
  let source = readEntry(entry);
  if (source === undefined) {
    source = await compile(url, text);
    writeEntry(entry, source);
  }
  return { format: 'module', source, shortCircuit: true };
}

function readEntry(entry) {
  try {
    return readFileSync(entry, 'utf8');
  } catch (error) {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  }
}

function writeEntry(entry, source) {
  mkdirSync(CACHE, { recursive: true });
  // Another worker must not read half a file.
  const temporary = path.join(CACHE, randomUUID());
  writeFileSync(temporary, source);
  renameSync(temporary, entry);
}

/** JavaScript with a source map for stack traces. */
async function compile(url, text) {
  const { transformSync } = await import('rolldown/utils');
  const { code, map, errors } = transformSync(fileURLToPath(url), text, {
    tsconfig: false,
    target: 'node20',
    typescript: { onlyRemoveTypeImports: true },
    sourcemap: true,
  });
  if (errors.length > 0) throw new SyntaxError(errors.map((error) => error.message).join('\n'));
  const sourceMap = Buffer.from(JSON.stringify({ ...map, sources: [url], sourcesContent: undefined }));
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${sourceMap.toString('base64')}`;
}
