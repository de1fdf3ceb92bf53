import '#shared/base/array-copies.ts';
import * as v from 'valibot';
import { withBudget } from '#shared/base/work-budget.ts';
import { loadLanguage } from '#shared/text/scope.ts';
import { dryRun, type DryRunEvent } from './dry-run.ts';

const InLanguage = v.pipe(v.string(), v.parseJson(), v.object({ language: v.string() }));

const report = (event: DryRunEvent): void => self.postMessage(event);

async function play(json: string): Promise<void> {
  const { success, output } = v.safeParse(InLanguage, json);
  // If the language does not arrive, the pictures' labels are English.
  if (success) await loadLanguage(output.language).catch(() => undefined);
  const onPlace = (place: string): void => report({ place });
  report({ result: withBudget(Infinity, () => dryRun(json), onPlace) });
}

self.addEventListener('message', ({ data }: MessageEvent<string>) => void play(data));
