// Finds the files that a check depends on, from the paths in their source text. When in doubt, it finds too many.

import path from 'node:path';

/** Vitest loads these itself. A change to one affects only those that name it, not those that name its folder. */
const TEST = /^test\/.*\.test\.ts$/;
const BROWSER_TEST = /^test\/(browser|webkit)\//;
/** The files whose text can name other files. Frozen engines are self-contained bundles. */
export const CODE = /^(?!client\/public\/engines\/).*\.(ts|m?js|svelte|html|css)$|^package\.json$/;
const TOOL = /^(test|scripts)\//;
/** Code that runs in Node.js can also name whole folders, and paths from the root. */
const READS_FILES = /^(test|scripts|server|bin)\//;
/** Packages, configuration, and the scripts that set up Vitest's environment. */
const CONFIGURATION =
  /^(?!.*\.md$)[^/]+$|\/tsconfig\.json$|^scripts\/(test\.mjs|test-tools\.ts|prepare\.mjs)$/;
/** Stands for everything in `dist`, on which a test depends if it starts a process or opens the built pages. */
const BUILD = 'dist';
const BUILD_SOURCES = ['bin', 'client', 'docs', 'server', 'shared', 'vite.config.ts', 'scripts/prepare.mjs'];

const COMMENT_LINE = /^[ \t]*(\/\/|\/\*.*\*\/$|\* ).*$/gm;
/** A string that may be a path, up to its query, wildcard or next placeholder. */
const QUOTED_PATH = /(?:['"`]|\}\/)([#\w./-]+)(?=(['"`?*]|\$\{))/g;
/** A single word is a path only in such a call. */
const PATH_CALL = /\b(join|resolve|readdir|readdirSync)\(/;
const OWN_FOLDER_LISTING = /\breaddir(Sync)?\(\s*import\.meta\.dirname/;

/** Each file's text by its path. The text may be empty unless the file is `CODE`. */
export type Sources = ReadonlyMap<string, string>;

/** A file or folder that a string could name. */
type NamedPath = { readonly name: string; readonly isPattern: boolean };

export class InputGraph {
  readonly tests: readonly string[];
  readonly #files: ReadonlySet<string>;
  /** What each file or folder depends on directly. A folder depends on its content. */
  readonly #dependencies = new Map<string, Set<string>>();
  readonly #sharedInputs: readonly string[];

  constructor(sources: Sources) {
    this.#files = new Set(sources.keys());
    for (const source of BUILD_SOURCES) this.#link(BUILD, source);
    for (const [file, text] of sources) {
      if (!TEST.test(file)) for (const folder of foldersOf(file)) this.#link(folder, file);
      for (const named of this.#namedBy(file, text.replace(COMMENT_LINE, ''))) this.#link(file, named);
    }
    this.tests = [...this.#files].filter((file) => TEST.test(file)).sort();
    this.#sharedInputs = this.#findSharedInputs();
  }

  /** The files whose content can change the result of running or checking `file`, itself included. Sorted. */
  inputsOf(file: string): string[] {
    return [...new Set([...this.#reachedFrom([file]), ...this.#sharedInputs])].sort();
  }

  #link(dependent: string, dependency: string): void {
    this.#dependencies.getOrInsertComputed(dependent, () => new Set()).add(dependency);
  }

  #namedBy(file: string, text: string): string[] {
    const readsFiles = READS_FILES.test(file);
    // The patterns in a configuration file select what to check. They are not its inputs.
    const isConfiguration = CONFIGURATION.test(file);
    const named = pathsIn(file, text)
      .filter(({ name, isPattern }) => readsFiles || (isPattern && !isConfiguration) || this.#files.has(name))
      .map(({ name }) => name);
    const isBuilt = (name: string): boolean => name === BUILD || name.startsWith(`${BUILD}/`);
    const usesBuild = TOOL.test(file) && (text.includes('node:child_process') || named.some(isBuilt));
    return [
      ...named.filter((name) => !isBuilt(name)),
      ...(usesBuild || BROWSER_TEST.test(file) ? [BUILD] : []),
      ...(OWN_FOLDER_LISTING.test(text) ? [path.posix.dirname(file)] : []),
    ];
  }

  #reachedFrom(files: readonly string[]): string[] {
    const reached = new Set(files);
    for (const each of reached) for (const next of this.#dependencies.get(each) ?? []) reached.add(next);
    return [...reached].filter((file) => this.#files.has(file));
  }

  /** Configuration, and fixtures that no test names: any test may read those by a path that it computes. */
  #findSharedInputs(): string[] {
    const named = new Set(this.#reachedFrom(this.tests));
    const isUnnamedFixture = (file: string): boolean =>
      file.startsWith('test/') && !CODE.test(file) && !named.has(file);
    return [
      ...[...this.#files].filter((file) => CONFIGURATION.test(file) || isUnnamedFixture(file)),
      ...this.#reachedFrom(['vitest.config.ts']),
    ];
  }
}

function foldersOf(file: string): string[] {
  const folder = path.posix.dirname(file);
  return folder === '.' ? [] : [folder, ...foldersOf(folder)];
}

/**
 * What the strings in a file could name, from its own folder or from the root: imports, workers, fixtures. A pattern,
 * such as a glob or a computed import, names the folder before its first variable part.
 */
function pathsIn(file: string, text: string): NamedPath[] {
  return [...text.matchAll(QUOTED_PATH)].flatMap(({ 1: quoted = '', 2: end, index }) => {
    const isPattern = end === '${' || end === '*';
    const name = isPattern ? quoted.slice(0, quoted.lastIndexOf('/') + 1) : quoted;
    const resolve = (base: string, relative: string): NamedPath => ({
      name: path.posix.join(base, relative).replace(/\/$/, ''),
      isPattern,
    });
    if (/^#\w+\//.test(name)) return [resolve('.', name.slice(1))];
    // package.json names the files behind imports such as `#platform`.
    if (name.startsWith('#')) return text.includes(`from '${name}'`) ? [resolve('.', 'package.json')] : [];
    const lineStart = text.slice(text.lastIndexOf('\n', index) + 1, index);
    const isPath = /[./]/.test(name) || PATH_CALL.test(lineStart);
    const isRoute = name.startsWith('/');
    const hasName = /\w/.test(name) || (isPattern && name !== '');
    if (!isPath || isRoute || !hasName) return [];
    const bases = [path.posix.dirname(file), ...(READS_FILES.test(file) ? ['.'] : [])];
    return bases.map((base) => resolve(base, name));
  });
}
