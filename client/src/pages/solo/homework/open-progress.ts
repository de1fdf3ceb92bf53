import { isScormPackage } from '../../../ui/site.ts';
import type { Assignment } from './assignment.ts';
import { BrowserProgress } from './browser-progress.svelte.ts';
import { migrateSharedResults } from './progress-storage.ts';
import { reachabilityCheck } from './scorm/reachability.ts';
import { ScormProgress } from './scorm/scorm-progress.svelte.ts';
import { findScormApi, ScormSession } from './scorm/session.ts';

/** A package that no course site has launched works like any other homework. */
export async function openProgress(
  loadAssignment: () => Promise<Assignment>,
): Promise<BrowserProgress | ScormProgress> {
  const api = isScormPackage ? findScormApi() : null;
  const session = api === null ? null : ScormSession.open(api);
  if (session === null) {
    await migrateSharedResults();
    return new BrowserProgress();
  }
  const { lessons } = await loadAssignment();
  const progress = new ScormProgress(
    session,
    lessons.map(({ key }) => key),
    reachabilityCheck(),
  );
  addEventListener('pagehide', ({ persisted }) =>
    persisted ? progress.reporter?.pause() : progress.close(),
  );
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) progress.resume();
  });
  addEventListener('online', () => void progress.reporter?.retry());
  return progress;
}
