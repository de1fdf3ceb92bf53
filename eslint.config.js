// Lint rules for plain JavaScript, and those that need a component's template. .oxlintrc.json covers TypeScript and
// the scripts of components, and scripts/support/eslint-typed.config.js has the rules for components that need types.

import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import regexp from 'eslint-plugin-regexp';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import ts from 'typescript-eslint';
import lintRules from './scripts/support/lint-rules.mjs';
import svelteConfig from './svelte.config.js';

export default defineConfig(
  {
    ignores: [
      'dist',
      'data',
      'coverage',
      'client/public/engines',
      'shared/engine/released',
      'test/challenges/programs',
      '**/*.{ts,mts}',
      '!**/*.svelte.ts',
    ],
  },
  { files: ['**/*.{js,mjs}'], extends: [js.configs.recommended] },
  {
    files: ['{bin,client,server,shared}/**/*.{js,mjs}'],
    plugins: { regexp, 'quorum-call': lintRules },
    rules: {
      'quorum-call/layer-imports': 'error',
      // Whatever the product matches may come from a file or a student, and must take linear time.
      'regexp/no-super-linear-backtracking': ['error', { report: 'potential' }],
      'regexp/no-super-linear-move': ['error', { report: 'potential' }],
      'no-restricted-globals': [
        'error',
        {
          name: 'structuredClone',
          message: 'It thaws what nodes share, and keeps it shared: use clone of base/json.ts.',
        },
      ],
    },
  },
  {
    files: ['**/*.svelte'],
    plugins: { '@typescript-eslint': ts.plugin },
    rules: {
      '@typescript-eslint/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/no-explicit-any': 'error',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
    },
  },
  svelte.configs.recommended,
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: { parserOptions: { parser: ts.parser, svelteConfig } },
    rules: { 'svelte/no-at-html-tags': 'error' },
  },
  {
    // In a rune class $state says what is shown; a plain Map beside it is bookkeeping that nothing shows.
    files: ['**/*.svelte.ts'],
    rules: { 'svelte/prefer-svelte-reactivity': 'off' },
  },
  {
    files: ['client/**', 'test/client/**', 'test/browser/**'],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ['bin/**', 'server/**', 'scripts/**', 'test/**', '*.js'],
    languageOptions: { globals: globals.node },
  },
  {
    // Each file is one function expression that runs inside QuickJS.
    files: ['server/sandbox/guest/**'],
    languageOptions: { sourceType: 'script', globals: { node: 'readonly' } },
  },
);
