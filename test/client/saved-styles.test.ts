import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The longhands and smaller shorthands that override a part of each shorthand. */
const PARTS = {
  border: /^border-(?!radius|collapse|spacing|[a-z-]+-radius)/,
  background: /^background-/,
  padding: /^padding-/,
  margin: /^margin-/,
  inset: /^(top|right|bottom|left)$/,
  gap: /^(row|column)-gap$/,
  outline: /^outline-(?!offset)/,
  flex: /^flex-(grow|shrink|basis)/,
  font: /^(font-|line-height)/,
  'grid-template': /^grid-template-/,
};

function overriddenShorthands(css: string): string[] {
  return [...css.matchAll(/\{([^{}]*)\}/g)].flatMap(([, body]) => {
    const declarations = [...body.matchAll(/([\w-]+):([^;]*);/g)];
    return declarations
      .filter(
        ([, name, value], i) =>
          value.includes('var(') && declarations.slice(i + 1).some(([, later]) => PARTS[name]?.test(later)),
      )
      .map(([text]) => text);
  });
}

// A saved story copies each rule's `cssText`, in which such a shorthand is empty.
test('no rule overrides a part of its own shorthand with var()', () => {
  expect(overriddenShorthands('a { border: 1px solid var(--ink); border-top: 0; }')).toHaveLength(1);
  const files = readdirSync('client/src', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(svelte|css)$/.test(file),
  );
  const faults = files.flatMap((file) =>
    overriddenShorthands(readFileSync(`client/src/${file}`, 'utf8').split('<style>').at(-1)).map(
      (text) => `${file}: ${text}`,
    ),
  );
  expect(files.length).toBeGreaterThan(100);
  expect(faults).toEqual([]);
});
