import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { join, latestOperation, operate, PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

/** What has come to browsers after those that the build is for: Chrome 107, Firefox 104, Safari 16. */
const NEWER = {
  Array: ['fromAsync'],
  'Array.prototype': ['toReversed', 'toSorted', 'toSpliced', 'with'],
  Object: ['groupBy'],
  Map: ['groupBy'],
  Promise: ['withResolvers', 'try'],
  'Set.prototype': [
    'union',
    'intersection',
    'difference',
    'symmetricDifference',
    'isSubsetOf',
    'isSupersetOf',
  ],
  'Iterator.prototype': [
    'map',
    'filter',
    'take',
    'drop',
    'flatMap',
    'reduce',
    'toArray',
    'forEach',
    'some',
    'find',
  ],
  'String.prototype': ['isWellFormed', 'toWellFormed'],
  AbortSignal: ['any'],
  URL: ['canParse', 'parse'],
} as const;

/** Takes from a page, before it begins, what older browsers do not have. */
function age(context: BrowserContext): Promise<void> {
  return context.addInitScript((newer) => {
    for (const [owner, names] of Object.entries(newer)) {
      const found = owner.split('.').reduce<unknown>((from, name) => (from as never)?.[name], globalThis);
      for (const name of names) if (found) delete (found as Record<string, unknown>)[name];
    }
  }, NEWER);
}

describe('the oldest browsers that the build is for', () => {
  const stage = new SteppedStage();

  test('join, play, and open every page', async () => {
    const lesson = await stage.open({ system: 'etcd', nodes: 3 });
    const phone = await lesson.page(lesson.room.joinUrl, PHONE, age);
    await join(phone, 'Ada');
    await operate(phone, 'Write', 'red');
    await latestOperation(phone, /red.*OK/s);
    await phone.reload();
    await latestOperation(phone, /red.*OK/s);
    const page = await lesson.page('/check', PHONE, age);
    await page
      .getByText(/You can join/)
      .first()
      .waitFor();
    await page.goto(lesson.origin + lesson.room.screenUrl);
    await page.getByText('Quorum').first().waitFor();
    await page.goto(lesson.origin);
    await page.getByRole('heading', { name: 'Your class is the database.' }).waitFor();

    const laptop = await lesson.page(lesson.room.consoleUrl, { viewport: { width: 1440, height: 900 } }, age);
    await laptop.getByText('1 of 3 here').waitFor();
    await laptop.goto(`${lesson.origin}/replay/${lesson.room.id}?tools`);
    await laptop.getByRole('slider').first().waitFor();
  });

  test('one that is older is told so, on every page', async () => {
    const lesson = await stage.open({ system: 'etcd', nodes: 3 });
    for (const pathname of [lesson.room.joinUrl, '/check']) {
      const page = await lesson.page(pathname, PHONE, (context) =>
        context.addInitScript(() => Reflect.deleteProperty(Object, 'hasOwn')),
      );
      await page.getByText(/this browser is too old for Quorum Call.*Safari 16/s).waitFor();
    }
  });

  test('the join page’s styles work without :has() and color-mix()', () => {
    const assets = path.join(import.meta.dirname, '../../dist/client/assets');
    const unreached = new Set(readdirSync(assets).filter((name) => /\.(?:js|css)$/.test(name)));
    const files = ['../join.html'];
    for (const file of files) {
      const text = readFileSync(path.join(assets, file), 'utf8');
      files.push(...text.split(/[^\w.-]+/).filter((name) => unreached.delete(name)));
      if (!file.endsWith('.css')) continue;
      // An earlier declaration is no fallback: one with var() replaces it, and turns out invalid only later.
      expect(text.replace(/@supports.*?\}\}/g, '').match(/:has\(|color-mix\(/g), file).toBeNull();
    }
    expect(files).toContainEqual(expect.stringMatching(/^ExerciseCard-.*\.css$/));
  });

  test('no file of the pages calls what they lack', () => {
    const assets = path.join(import.meta.dirname, '../../dist/client/assets');
    const named = Object.entries(NEWER).flatMap(([owner, names]) =>
      owner.endsWith('prototype') ? [] : names.map((name) => `${owner}.${name}(`),
    );
    for (const name of readdirSync(assets).filter((file) => file.endsWith('.js'))) {
      const text = readFileSync(path.join(assets, name), 'utf8');
      expect(
        [...named, 'structuredClone('].filter((call) => text.includes(call)),
        name,
      ).toEqual([]);
    }
  });
});
