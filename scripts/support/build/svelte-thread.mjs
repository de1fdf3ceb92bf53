// The worker thread of svelte-compiler.ts.

import { parentPort } from 'node:worker_threads';
import { compile, compileModule } from 'svelte/compiler';
import svelteConfig from '../../../svelte.config.js';

parentPort.on('message', ({ filename, source }) => {
  try {
    const { js, css, warnings } = filename.endsWith('.svelte')
      ? // Otherwise it converts the syntax tree, which nobody reads, to its old form.
        compile(source, { ...svelteConfig.compilerOptions, filename, modernAst: true })
      : compileModule(source, { filename });
    const compiled = {
      js: js.code,
      css: css?.code ?? '',
      hasGlobalCss: css?.hasGlobal ?? false,
      warnings: warnings.map(String),
    };
    parentPort.postMessage({ compiled });
  } catch (error) {
    // Its text has the file, the line and an excerpt, which a cloned error would lose.
    parentPort.postMessage({ error: String(error) });
  }
});
