import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { BuildEnvironmentOptions, Plugin } from 'vite';
import { loaders } from '../loaders.ts';
import { messages } from '../messages/plugin.ts';
import { translatedLanguages, translationPath } from '#server/platform/translations/translation-files.ts';

type Stamp = { readonly sources: readonly string[]; readonly hash: string };

/** What to build, apart from the settings that both pages share. */
type Target = {
  readonly title: string;
  readonly folder: string;
  readonly plugin: Plugin;
  readonly build: BuildEnvironmentOptions;
};

/** The wall's page. Returns the folder that a server takes as its root. */
export function buildPages(project: string, isTranslated: boolean): Promise<string> {
  return buildTarget(project, isTranslated, {
    title: 'the wall',
    folder: 'storyboard',
    plugin: wallOnly,
    build: {},
  });
}

/** phone-page.js, as `phone.js` and `style.css`. It is one file, so that no check has to wait for a download. */
export function buildPhonePage(project: string, isTranslated: boolean): Promise<string> {
  const input = { phone: path.join(import.meta.dirname, 'phone-page.js') };
  const output = { codeSplitting: false, entryFileNames: '[name].js', assetFileNames: '[name][extname]' };
  const build = { cssCodeSplit: false, chunkSizeWarningLimit: Infinity, rolldownOptions: { input, output } };
  return buildTarget(project, isTranslated, {
    title: 'the phone',
    folder: 'storyboard-phone',
    plugin: lessonOnly,
    build,
  });
}

/**
 * Builds a page unless no file that went into it has changed. The product's own build takes several times as long, and
 * every edit of a lesson makes it stale.
 */
async function buildTarget(project: string, isTranslated: boolean, target: Target): Promise<string> {
  const root = path.join(project, 'dist', isTranslated ? `${target.folder}-translated` : target.folder);
  const stampFile = path.join(root, 'sources.json');
  if (existsSync(stampFile)) {
    const { sources, hash } = JSON.parse(readFileSync(stampFile, 'utf8')) as Stamp;
    if (hashOf(sources) === hash) return root;
  }
  console.error(`Building ${target.title} …`);
  rmSync(stampFile, { force: true });
  const files = new Set([path.join(project, 'package-lock.json'), import.meta.filename]);
  const client = path.join(project, 'client');
  if (isTranslated) for (const tag of translatedLanguages(client)) files.add(translationPath(client, tag));
  const collectSources: Plugin = {
    name: 'collect-sources',
    buildEnd() {
      for (const id of this.getModuleIds()) if (!id.includes('node_modules') && existsSync(id)) files.add(id);
    },
  };
  const [{ build }, { svelte }] = await Promise.all([import('vite'), import('@sveltejs/vite-plugin-svelte')]);
  await build({
    // The product's configuration would add the manual and the one-tab pages, which contain the server and every lesson.
    configFile: false,
    root: client,
    logLevel: 'error',
    plugins: [
      target.plugin,
      svelte({ configFile: path.join(project, 'svelte.config.js') }),
      loaders(),
      messages({ englishOnly: !isTranslated }),
      collectSources,
    ],
    build: {
      outDir: path.join(root, 'dist/client'),
      emptyOutDir: true,
      assetsInlineLimit: 0,
      minify: false,
      reportCompressedSize: false,
      ...target.build,
    },
    worker: { format: 'es', plugins: () => [messages({ englishOnly: true })] },
  });
  const sources = [...files];
  writeFileSync(stampFile, JSON.stringify({ sources, hash: hashOf(sources) } satisfies Stamp));
  return root;
}

/** Leaves out the other screens, which the app loads on demand. They are most of the build's work. */
const wallOnly: Plugin = {
  name: 'wall-only',
  enforce: 'pre',
  resolveId(source, importer, { kind }) {
    const isScreen = kind === 'dynamic-import' && importer?.endsWith('/App.svelte') === true;
    return isScreen && !source.includes('/wall/') ? { id: source, external: true } : null;
  },
};

/** Leaves out a phone's other activities, and its dialogs. */
const lessonOnly: Plugin = {
  name: 'lesson-only',
  enforce: 'pre',
  resolveId(source, importer, { kind }) {
    const isPart =
      kind === 'dynamic-import' && /student\/(modes\/modes|node\/cards)\.ts$/.test(importer ?? '');
    return isPart && !/lesson|decision|exercise/.test(source) ? { id: source, external: true } : null;
  },
};

function hashOf(files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) hash.update(existsSync(file) ? readFileSync(file) : 'missing');
  return hash.digest('hex');
}
