import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

/** Node's `load` hook: compiles a TypeScript file, with a source map for stack traces. */
export function load(url, context, nextLoad) {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const { code, map, errors } = transformSync(file, readFileSync(file, 'utf8'), {
    tsconfig: false,
    target: 'node20',
    typescript: { onlyRemoveTypeImports: true },
    sourcemap: true,
  });
  if (errors.length > 0) throw new SyntaxError(errors.map((error) => error.message).join('\n'));
  const sourceMap = Buffer.from(JSON.stringify({ ...map, sources: [url], sourcesContent: undefined }));
  const comment = `//# sourceMappingURL=data:application/json;base64,${sourceMap.toString('base64')}`;
  return { format: 'module', source: `${code}\n${comment}`, shortCircuit: true };
}
