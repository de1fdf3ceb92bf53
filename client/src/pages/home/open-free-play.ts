import type { ReadySetup } from '#shared/boards/boards.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import type { LiveRound } from '#shared/lessons/courses.ts';
import { roundName } from '../../features/round/round-title.ts';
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
    saveRecentClassroom({ id: opened.id, code: opened.code, title, openedAt: Date.now() });
    goToConsole(opened);
    return null;
  } catch (error) {
    return `${setupText('failed')} ${error instanceof HttpError ? error.message : ''}`;
  }
}

export function openRound(setup: ReadySetup): Promise<string | null> {
  return openFreePlay({ ...setupForm(setup, 0), overflow: 'share' }, roundName(setup.id));
}

export function openLiveRound({ setup }: LiveRound): Promise<string | null> {
  return openRound(setupOf(setup));
}
