import { readFileSync } from 'node:fs';
import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { Analysis, type Bench } from '#client/src/features/analysis/analysis.svelte.ts';
import JudgePanel from '#client/src/features/analysis/JudgePanel.svelte';
import { LiveRun } from '#client/src/features/analysis/live-run.ts';
import { carryOut } from '#client/src/features/analysis/orders.ts';
import { loadEngine } from '#client/src/net/load-engine.ts';
import { promisedIn } from '#shared/analysis/targets.ts';
import { missingEngine } from '#shared/engine/engines.ts';
import { endOf } from '#shared/recording/recording.ts';
import { golden } from '../support/golden.ts';

/** Does the worker's job on this thread. */
function inlineBench(): Bench {
  const live = new LiveRun();
  const bench: Bench = {
    post: (order) => queueMicrotask(() => carryOut(order, (report) => bench.onreport(report), live)),
    onreport: () => undefined,
    end: () => undefined,
  };
  return bench;
}

test('a run that did not break is linearizable, and has no anomalies', async () => {
  const recording = golden('mongodb-1.jsonl');
  const { header, entries } = recording;
  const end = endOf(recording);
  // A page would download the recording's engine, which registers itself in the window.
  const engine = missingEngine(header);
  if (engine !== null) globalThis.eval(readFileSync(`client/public/engines/${engine}.js`, 'utf8'));
  await loadEngine(header);
  const analysis = new Analysis(promisedIn(entries), inlineBench);
  analysis.judge({ header, entries, until: end });
  render(JudgePanel, { analysis, at: end, end, onseek: null, ontargets: null });
  await screen.findByText('No known anomalies found.');
  const verdict = screen.getAllByText('Linearizable')[0].closest('li');
  expect(verdict.textContent).toMatch(/^\s*Linearizable.*holds/s);
});
