import { OPENING_NODES, READY_SETUPS, type ReadySetup } from '../../../../shared/canvas/ready-setups.ts';
import { roundName } from '../../features/canvas/round-title/round-title.ts';
import { t as setupText } from '../../features/cluster-setup/messages.ts';
import { goToConsole } from '../../features/lesson-picker/go-to-console.ts';
import { saveRecentClassroom } from '../../features/lesson-picker/recent.ts';
import { HttpError, openClassroom } from '../../net/http.ts';

/* Each of these opens a class and goes to its console. It resolves to why that failed, or to null. */

export async function openFreePlay(
  form: Parameters<typeof openClassroom>[0],
  title: string,
): Promise<string | null> {
  try {
    const opened = await openClassroom(form);
    saveRecentClassroom({ code: opened.code, title, openedAt: Date.now() });
    goToConsole(opened);
    return null;
  } catch (error) {
    return `${setupText('failed')} ${error instanceof HttpError ? error.message : ''}`;
  }
}

export function openRound({ id, system, workload }: ReadySetup): Promise<string | null> {
  const form = { system, workload, nodes: OPENING_NODES, spares: 0, knobs: {} };
  return openFreePlay({ ...form, overflow: 'share' }, roundName(id));
}

export function openLiveClass(): Promise<string | null> {
  return openRound(READY_SETUPS[0]);
}
