import path from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build } from 'vite';
import { expect, test } from 'vitest';
import { expectNow } from '../support/browser-now.ts';
import { Stage } from '../support/browser.ts';
import { findDistortedCharts } from '../support/layout-check.ts';

const stage = new Stage();

const CHOICES = [
  'No',
  'Somebody waits or is not served',
  'Both get it, and one of them loses it when the network heals, without ever being told',
  'Both get it, then one loses it',
];
const VOTES = [
  { counts: [[55, 18, 17, 9]] },
  {
    counts: [
      [1, 2, 3, 4],
      [120, 7, 0, 33],
    ],
  },
  { counts: [[5, 110, 40, 9]], totals: [9, 120, 40, 100] },
];
const LOOKS = [{}, { isNumbered: true }, { columns: 2 }, { own: 1 }, { layout: 'strip', label: 'The class' }];
const CHARTS = VOTES.flatMap((votes) =>
  LOOKS.flatMap((look) => [[], [0], [3]].map((right) => ({ choices: CHOICES, ...votes, ...look, right }))),
);

/** The pages show only a few of these combinations, so the chart is built by itself. */
async function buildChart(): Promise<string> {
  const [{ output }] = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [svelte({ configFile: false, compilerOptions: { css: 'injected', dev: false } })],
    build: {
      write: false,
      lib: { entry: path.join(import.meta.dirname, 'vote-chart-page.ts'), formats: ['iife'], name: 'charts' },
    },
  });
  return output[0].code;
}

test('every bar is in proportion to its count, with long choices and at every width', async () => {
  const page = await stage.newPage();
  await page.setContent('<style>* { box-sizing: border-box } .unseen { position: absolute }</style>');
  await page.addScriptTag({ content: await buildChart() });
  await page.evaluate(`charts.show(${JSON.stringify(CHARTS)})`);
  await expect.poll(() => page.locator('[data-vote-chart]').count()).toBe(CHARTS.length);
  for (let width = 280; width <= 1400; width += 20) {
    await page.setViewportSize({ width, height: 720 });
    const distorted = page.evaluate(findDistortedCharts).then((charts) => ({ width, charts }));
    await expectNow(distorted).toEqual({ width, charts: [] });
  }
});
