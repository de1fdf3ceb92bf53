import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import regexp from 'eslint-plugin-regexp';
import globals from 'globals';
import ts from 'typescript-eslint';
import svelteConfig from './svelte.config.js';

/** An assertion or a click that is not awaited passes whatever happens. */
const unawaitedPromises = [
  'MemberExpression[property.name=/^(resolves|rejects)$/]',
  'MemberExpression > MemberExpression[property.name=/^(resolves|rejects)$/]',
  'Identifier[name=/^(fireEvent|page)$/]',
].map((promise) => ({
  selector: `ExpressionStatement > CallExpression > MemberExpression.callee[property.name!=/^(on|once)$/] > ${promise}.object`,
  message: 'This is a promise: await it.',
}));

// Lets TypeScript read components as the parser translates them. Otherwise it rebuilds its program for each component.
// The parser reads this variable when it is loaded.
process.env.SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK ??= '1';
const { default: svelte } = await import('eslint-plugin-svelte');

export default defineConfig(
  {
    ignores: [
      'dist',
      'data',
      'coverage',
      'client/public/engines',
      'shared/engine/released',
      'test/challenges/programs',
    ],
  },
  js.configs.recommended,
  {
    // Whatever the product matches may come from a file or a student, and must take linear time.
    files: ['bin/**', 'client/**', 'server/**', 'shared/**'],
    plugins: { regexp },
    rules: {
      'regexp/no-super-linear-backtracking': ['error', { report: 'potential' }],
      'regexp/no-super-linear-move': ['error', { report: 'potential' }],
    },
  },
  {
    files: ['**/*.ts', '**/*.svelte'],
    extends: [ts.configs.recommendedTypeChecked],
    languageOptions: {
      parserOptions: {
        projectService: true,
        tsconfigRootDir: import.meta.dirname,
        extraFileExtensions: ['.svelte'],
      },
    },
    rules: {
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-floating-promises': 'error',
      // A default closes a switch: with `unreachable`, so that a missing case still fails to compile.
      '@typescript-eslint/switch-exhaustiveness-check': [
        'error',
        { considerDefaultExhaustiveForUnions: true },
      ],
      '@typescript-eslint/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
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
    // The parser's types for imported components are incomplete; svelte-check knows them and checks their use.
    files: ['**/*.svelte'],
    rules: {
      '@typescript-eslint/no-unsafe-argument': 'off',
      '@typescript-eslint/no-unsafe-assignment': 'off',
      '@typescript-eslint/no-unsafe-call': 'off',
      '@typescript-eslint/no-unsafe-member-access': 'off',
      '@typescript-eslint/no-unsafe-return': 'off',
    },
  },
  {
    // In a rune class $state says what is shown; a plain Map beside it is bookkeeping that nothing shows.
    files: ['**/*.svelte.ts'],
    rules: { 'svelte/prefer-svelte-reactivity': 'off' },
  },
  {
    files: ['shared/**', 'server/**', 'client/**'],
    rules: {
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
    // Tests are not type-checked, so rules that need types would judge them by guesses. The one that tests miss most
    // is written out.
    files: ['test/**'],
    extends: [ts.configs.disableTypeChecked],
    rules: { 'no-restricted-syntax': ['error', ...unawaitedPromises] },
  },
  {
    files: ['test/browser/**'],
    rules: {
      'no-restricted-syntax': [
        'error',
        ...unawaitedPromises,
        {
          selector:
            "CallExpression:matches([callee.name='expect'], [callee.object.name='expect'][callee.property.name='soft']) " +
            'CallExpression > MemberExpression.callee[property.name=/^(allInnerTexts|allTextContents|boundingBox|content|count|evaluate|evaluateAll|getAttribute|innerHTML|innerText|inputValue|is(Checked|Disabled|Editable|Enabled|Hidden|Visible)|textContent)$/]',
          message: 'This reads the page once, perhaps too early: use expect.poll, waitFor or expectNow.',
        },
        {
          selector: "MemberExpression[property.name='waitForTimeout']",
          message: 'Wait for a condition instead of a fixed time.',
        },
      ],
    },
  },
  {
    files: ['shared/**'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: 'SpreadElement > Identifier[name="env"]',
          message: 'Name its members: a spread makes every step of a replica up to three times as slow.',
        },
      ],
    },
  },
  {
    files: ['client/**', 'test/client/**', 'test/browser/**'],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ['bin/**', 'server/**', 'scripts/**', 'test/**', '*.config.ts', '*.js'],
    languageOptions: { globals: globals.node },
  },
);
