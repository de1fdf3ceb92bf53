import { build, defineConfig, type ViteBuilder } from 'vite';
import { compressPages } from './scripts/support/build/compress.ts';
import { svelteCompiler } from './scripts/support/build/svelte-compiler.ts';
import { pagesConfig, phoneConfig, reportConfig } from './scripts/support/build/client-bundles.ts';
import { serverConfig } from './scripts/support/build/server-bundle.ts';

/** The development server serves the pages alone. `vite build` makes all of `dist/`. */
export default defineConfig(async ({ command }) => {
  if (command === 'build')
    return { ...pagesConfig(svelteCompiler()), builder: { sharedConfigBuild: true, buildApp } };
  const { svelte } = await import('@sveltejs/vite-plugin-svelte');
  return {
    ...pagesConfig(svelte({ configFile: '../svelte.config.js' })),
    server: { fs: { allow: ['..'] }, allowedHosts: ['.local', '.test'] },
  };
});

async function buildApp(builder: ViteBuilder): Promise<void> {
  const options = { configFile: false, logLevel: builder.config.logLevel } as const;

  console.error('Step 1 of 3: building the server and the teacher’s pages …');
  await Promise.all([
    ...Object.values(builder.environments).map((pages) => builder.build(pages)),
    build({ ...serverConfig(), ...options }),
  ]);
  // These two write into the folder that the first step empties.
  console.error('Step 2 of 3: building the student’s page and the saved report …');
  await Promise.all([
    build({ ...phoneConfig(svelteCompiler()), ...options }),
    build({ ...reportConfig(svelteCompiler()), ...options }),
  ]);
  console.error('Step 3 of 3: compressing the pages …');
  await compressPages('dist/client');
}
