import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { t as homeText } from '#client/src/pages/home/messages.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { SHOP_SETUP } from '#shared/boards/shop/model.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

/** Bytes of scripts as a phone on a school's network has to fetch them: over plain http browsers take gzip at best. */
const SCRIPTS_MAX = 172_500;
/** With the font and the styles, this keeps the first round's first screen within 220 kB. */
const CANVAS_SCRIPTS_MAX = 161_000;
/** In the shop, a phone runs two databases. */
const SHOP_SCRIPTS_MAX = 172_500;
/** A phone that is not in English waits for its language's main file and its board's. The long pseudo-language must fit too. */
const TRANSLATION_MAX = 24_000;
/** A practice case brings the words of all ten skills. They fit in every real language. */
const PSEUDO_CASE_MAX = 26_500;
const built = path.join(import.meta.dirname, '../../dist/client');

/** The build does not compress very small files. */
function bytesOf(pathname: string): number {
  const file = path.join(built, pathname);
  return statSync(existsSync(`${file}.gz`) ? `${file}.gz` : file).size;
}

/** Those that the student had to wait for. */
async function scriptsOf(student: Page): Promise<string[]> {
  const loaded = await student.evaluate(() => {
    const [prefetch] = performance.getEntriesByName('prefetch');
    return performance
      .getEntriesByType('resource')
      .filter(({ startTime }) => startTime < (prefetch?.startTime ?? Infinity))
      .map(({ name }) => new URL(name).pathname);
  });
  // A lazy script is listed twice: the page fetches it, and then imports it from the cache.
  return [...new Set(loaded)].filter((name) => name.endsWith('.js'));
}

describe('the student’s page', () => {
  const stage = new SteppedStage();

  test.each([
    ['key-value', 'Nothing on your node yet', SCRIPTS_MAX],
    ['canvas', 'Get ready to paint', CANVAS_SCRIPTS_MAX],
  ])('comes in a few small files for %s, over the network as it is', async (workload, text, max) => {
    const lesson = await stage.open({ system: 'etcd', workload, nodes: 3 });
    const student = await lesson.student('Ada');
    await student.getByText(text).waitFor();
    const scripts = await scriptsOf(student);
    const sum = scripts.reduce((all, name) => all + bytesOf(name), 0);
    expect(scripts.filter((name) => name.startsWith('/assets/')).length).toBeLessThan(10);
    expect(sum).toBeGreaterThan(SCRIPTS_MAX / 2);
    expect(sum, scripts.join('\n')).toBeLessThan(max);
  });

  test('is little larger for the shop', async () => {
    const shop = await stage.open(setupForm(SHOP_SETUP, 1));
    const student = await shop.student('Ada');
    await student.getByText('Get ready to design a shop').waitFor();
    const scripts = await scriptsOf(student);
    const sum = scripts.reduce((all, name) => all + bytesOf(name), 0);
    expect(sum).toBeGreaterThan(SCRIPTS_MAX / 2);
    expect(sum, scripts.join('\n')).toBeLessThan(SHOP_SCRIPTS_MAX);
  });

  test('waits for little more in another language, on any board', () => {
    const assets = readdirSync(path.join(built, 'assets'));
    const page = readFileSync(path.join(built, 'join.html'), 'utf8');
    const scripts = assets
      .filter((name) => name.endsWith('.js') && page.includes(name))
      .map((name) => readFileSync(path.join(built, 'assets', name), 'utf8'));
    const mainFiles = assets.filter(
      (name) => /^translation-[\w-]+\.js$/.test(name) && scripts.some((script) => script.includes(name)),
    );
    expect(mainFiles.length).toBeGreaterThan(3);
    for (const main of mainFiles) {
      const code = readFileSync(path.join(built, 'assets', main), 'utf8');
      const parts = assets.filter((name) => /^translation-.*\.js$/.test(name) && code.includes(name));
      expect(parts.length).toBeGreaterThan(3);
      for (const part of parts) {
        const max = part.startsWith('translation-en-XA.case-') ? PSEUDO_CASE_MAX : TRANSLATION_MAX;
        expect(bytesOf(`assets/${main}`) + bytesOf(`assets/${part}`), part).toBeLessThan(max);
      }
    }
  });

  test('never loads the tables with which other pages translate a lesson', () => {
    const read = (name: string) => readFileSync(path.join(built, 'assets', name), 'utf8');
    const [entry] = /join-[\w-]+\.js/.exec(readFileSync(path.join(built, 'join.html'), 'utf8'));
    const parts = [...read(entry).matchAll(/"\.\/([\w.-]+\.js)"/g)].map(([, name]) => name);
    expect(parts.length).toBeGreaterThan(20);
    expect([entry, ...parts].filter((name) => read(name).includes('built-in-lessons'))).toEqual([]);
  });

  test('leads to other pages by loading them, and they lead back', async () => {
    const page = await stage.newPage();
    await page.goto(`http://127.0.0.1:${stage.server.port}/j`);
    await page.getByRole('link', { name: 'Quorum Call' }).first().click();
    await page.getByRole('heading', { name: homeText('lead') }).waitFor();
    await page.goBack();
    await page.getByRole('button', { name: 'Join' }).waitFor();
  });
});
