import '#shared/base/array-copies.ts';
import { withBudget } from '#shared/base/work-budget.ts';
import { dryRun, type DryRunEvent } from './dry-run.ts';

const report = (event: DryRunEvent): void => self.postMessage(event);

self.addEventListener('message', ({ data: json }: MessageEvent<string>) => {
  const onPlace = (place: string): void => report({ place });
  report({ result: withBudget(Infinity, () => dryRun(json), onPlace) });
});
