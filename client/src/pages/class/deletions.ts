import type { ClassSummary } from '#shared/wire/class-list.ts';
import { t as eraseText } from '#client/src/features/erase-student/messages.ts';
import { teacherKeys } from '#client/src/features/own-classes/keys/teacher-keys.svelte.ts';
import { deleteClass } from '#client/src/net/classes.ts';
import type { Erasure } from '#client/src/net/erasure.ts';
import { deleteRecording, type OwnRoom } from '#client/src/net/recordings.ts';
import { router } from '#client/src/ui/router.svelte.ts';
import { pathOf } from '#client/src/ui/router.ts';
import { toasts } from '#client/src/ui/toast-list.svelte.ts';
import { className } from './class-text.ts';
import { t } from './messages.ts';

/** What the instructor is asked, and what happens if they agree. */
export type Deletion = { readonly title: string; readonly text: string; readonly run: () => Promise<void> };

export function classDeletion(summary: ClassSummary, { code, secret }: OwnRoom): Deletion {
  const text = t('delete.classText', { count: summary.recordings });
  return {
    title: t('delete.classTitle'),
    text: summary.live ? `${text} ${t('delete.live')}` : text,
    async run() {
      report(await deleteClass(summary.id, secret), t('delete.done', { name: className(summary) }));
      router.go(pathOf({ name: 'recordings' }), 'replace');
      teacherKeys.forget([code]);
    },
  };
}

export function recordingDeletion(
  { id, title }: { readonly id: string; readonly title: string },
  { secret }: OwnRoom,
  ondeleted: () => Promise<void>,
): Deletion {
  return {
    title: t('delete.recordingTitle'),
    text: t('delete.recordingText', { title }),
    async run() {
      report(await deleteRecording(id, secret), t('delete.recordingDone', { title }));
      await ondeleted();
    },
  };
}

function report({ remainsOnDisk }: Erasure, done: string): void {
  if (remainsOnDisk) toasts.show(eraseText('onDisk.text'), 'fail');
  else toasts.show(done, 'ok');
}
