import '../../ui/array-copies.ts';
import { dryRun } from './dry-run.ts';

/** Between two slices of this many milliseconds, a newer request can replace the current one. */
const SLICE_MS = 30;

let latest = '';

self.addEventListener('message', ({ data: json }: MessageEvent<string>) => {
  latest = json;
  const run = dryRun(json);
  const slice = (): void => {
    if (json !== latest) return;
    for (const end = performance.now() + SLICE_MS; performance.now() < end;) {
      const step = run.next();
      if (step.done === true) return self.postMessage({ json, result: step.value });
    }
    setTimeout(slice);
  };
  slice();
});
