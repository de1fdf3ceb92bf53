import { expect, onTestFinished, test } from 'vitest';

test('played alone, a slow press does not count as another console’s against the one that follows it', async () => {
  const { dataset } = document.documentElement;
  dataset['solo'] = '';
  onTestFinished(() => void delete dataset['solo']);
  const { Presses } = await import('#client/src/pages/console/state/presses.svelte.ts');
  const revision = { run: 'run', presses: 0, act: 1, step: 'lobby' };
  const presses = new Presses({
    on: (_: string, listener: (payload: object) => void) => listener(revision),
  } as never);

  const { console: first } = presses.stamp().seen;
  presses.reportAccepted(5000);
  expect(presses.stamp().seen.console).toBe(first);
});
