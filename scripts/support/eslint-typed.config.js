// The lint rules for components that need types. oxlint has no types inside components, and ESLint takes long to
// compute them, so these rules have a command of their own: `npm run lint:typed`.

import path from 'node:path';
import { defineConfig } from 'eslint/config';
import ts from 'typescript-eslint';
import svelteConfig from '../../svelte.config.js';

// Lets TypeScript read components as the parser translates them. Otherwise it rebuilds its program for each component.
// The parser reads this variable when it is loaded.
process.env.SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK ??= '1';
const { default: svelte } = await import('eslint-plugin-svelte');

export default defineConfig({
  files: ['client/**/*.svelte'],
  extends: [ts.configs.recommendedTypeCheckedOnly, svelte.configs.base],
  languageOptions: {
    parserOptions: {
      parser: ts.parser,
      svelteConfig,
      projectService: true,
      tsconfigRootDir: path.join(import.meta.dirname, '../..'),
      extraFileExtensions: ['.svelte'],
    },
  },
  rules: {
    'svelte/no-unused-props': 'error',
    // A default closes a switch: with `unreachable`, so that a missing case still fails to compile.
    '@typescript-eslint/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    // The parser's types for imported components are incomplete; svelte-check knows them and checks their use.
    '@typescript-eslint/no-unsafe-argument': 'off',
    '@typescript-eslint/no-unsafe-assignment': 'off',
    '@typescript-eslint/no-unsafe-call': 'off',
    '@typescript-eslint/no-unsafe-member-access': 'off',
    '@typescript-eslint/no-unsafe-return': 'off',
  },
});
