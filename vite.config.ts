import path from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { chunkImports } from './scripts/support/chunk-imports.ts';
import { loaders } from './scripts/support/loaders.ts';
import { packageList } from './scripts/support/package-list.ts';
import { phoneFiles } from './scripts/support/phone-files.ts';
import { manual } from './scripts/support/manual/plugin.ts';
import { messages } from './scripts/support/messages/plugin.ts';
import { translationHook } from './scripts/support/translation-hook.ts';

/** The pages. Their content security policy allows files of their own origin only, so nothing may be inlined. */
export default defineConfig({
  root: 'client',
  plugins: [
    svelte({ configFile: '../svelte.config.js' }),
    loaders(),
    messages(),
    translationHook(),
    chunkImports(),
    manual(path.join(import.meta.dirname, 'docs')),
    packageList(),
    phoneFiles(),
  ],
  build: {
    outDir: '../dist/client',
    emptyOutDir: true,
    target: ['chrome107', 'firefox104', 'safari16'],
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // People who start the product would read which plugins took long, at every first start.
    rolldownOptions: {
      input: { index: 'client/index.html', solo: 'client/solo.html', pane: 'client/pane.html' },
      checks: { bundlerTimings: false },
    },
  },
  worker: { format: 'es', plugins: () => [messages({ englishOnly: true })] },
  experimental: {
    // The server may serve them below a path: scripts and styles find their files beside themselves, and the server
    // knows how to change the two pages.
    renderBuiltUrl: (_file, { hostType }) => (hostType === 'html' ? undefined : { relative: true }),
  },
  server: {
    fs: { allow: ['..'] },
    allowedHosts: ['.local', '.test'],
  },
});
