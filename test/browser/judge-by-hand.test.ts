import { expect, test } from 'vitest';
import { recordingText } from '#shared/recording/recording-text.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();

test('one press leads from a finding to what the node saw, and What if leaves the choice out', async () => {
  const run = compileScript({
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    seed: 1,
    nodes: 3,
    until: 5000,
    steps: [
      { at: 0, do: 'isolate', node: 'n1' },
      { at: 1000, do: 'reserve', node: 'n1', key: '2A', value: 'Ada' },
      { at: 1200, do: 'reserve', node: 'n2', key: '2A', value: 'Ben' },
      { at: 0, do: 'decide', node: 'n1', option: 'sell' },
      { at: 3000, do: 'heal' },
    ],
  });
  const page = await stage.newPage({ viewport: { width: 1440, height: 900 } });

  await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
  const buffer = Buffer.from(recordingText(run));
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'run.jsonl', mimeType: 'application/x-ndjson', buffer });
  await page.getByRole('button', { name: 'Inspect' }).click();
  await page.getByRole('radio', { name: 'Verdicts' }).check();
  await page.getByText('2A was sold twice. n1 sold 2A after hearing from 1 of 3 nodes.').waitFor();
  await page.getByRole('button', { name: /^See what n1 saw/ }).click();
  await page.getByRole('heading', { name: 'Ada wants seat 2A.' }).waitFor();
  await page.getByText('n2 and n3 don’t answer.').waitFor();
  await expectAccessible(page);

  await page.getByRole('radio', { name: 'What if' }).check();
  await page.getByRole('checkbox', { name: /^Follow the rule in the 1 decision/ }).check();
  await page.getByRole('heading', { name: 'Following the rule sells 0 seats twice instead of 1.' }).waitFor();
  await page.getByRole('button', { name: 'Figures and verdicts' }).click();
  const anomalies = page.getByRole('row', { name: /^Anomalies/ });
  await expect.poll(() => anomalies.innerText()).toMatch(/[1-9]\s+0$/);
});
