// Lets Node.js import TypeScript in test workers: see `nativeModules` in vitest.config.ts.

import { register } from 'node:module';

process.setSourceMapsEnabled(true);
register('./ts-hooks.mjs', import.meta.url);
