import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';

const SUFFIX = '?loaders';
/** An import of a listed thing. Types are imported with `import type`. */
const LISTED = /^import \{ (\w+) \} from '\.\/([^']+)\.ts';$/gm;

/**
 * `import loaders from '#shared/systems/index.ts?loaders'` gives what that list imports, each thing under the name of
 * its file, in the list's order, and loaded when it is asked for. A phone then loads the system of its class alone, and
 * a new system stands in one list.
 */
export function loaders(): Plugin {
  return {
    name: 'loaders',
    load(id) {
      if (!id.endsWith(SUFFIX)) return null;
      const list = id.slice(0, -SUFFIX.length);
      this.addWatchFile(list);
      const source = readFileSync(list, 'utf8');
      const listed = source.slice(source.indexOf('export const')).split(/\W+/);
      const imports = [...source.matchAll(LISTED)].sort(
        ([, one = ''], [, other = '']) => listed.indexOf(one) - listed.indexOf(other),
      );
      const entries = imports.map(([, name = '', file = '']) => {
        const module = JSON.stringify(path.join(path.dirname(list), `${file}.ts`));
        return `${JSON.stringify(path.basename(file))}: async () => (await import(${module})).${name}`;
      });
      return `export default {\n${entries.join(',\n')}\n};\n`;
    },
  };
}
