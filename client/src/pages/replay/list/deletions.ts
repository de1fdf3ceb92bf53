import type { ClassSummary } from '#shared/wire/class-list.ts';
import { deleteClass } from '../../../net/classes.ts';
import { deleteRecording, type OwnRoom } from '../../../net/recordings.ts';
import { router } from '../../../ui/router.svelte.ts';
import { pathOf } from '../../../ui/router.ts';
import { toasts } from '../../../ui/toast-list.svelte.ts';
import { className } from './class-text.ts';
import { t } from './messages.ts';

/** What the instructor is asked, and what happens if they agree. */
export type Deletion = { readonly title: string; readonly text: string; readonly run: () => Promise<void> };

export function classDeletion(summary: ClassSummary, { secret }: OwnRoom): Deletion {
  const text = t('delete.classText', { count: summary.recordings });
  return {
    title: t('delete.classTitle'),
    text: summary.live ? `${text} ${t('delete.live')}` : text,
    async run() {
      await deleteClass(summary.id, secret);
      toasts.show(t('delete.done', { name: className(summary) }), 'ok');
      router.go(pathOf({ name: 'recordings' }), 'replace');
    },
  };
}

export function recordingDeletion(id: string, { secret }: OwnRoom, ondeleted: () => Promise<void>): Deletion {
  return {
    title: t('delete.recordingTitle'),
    text: t('delete.recordingText', { name: id }),
    async run() {
      await deleteRecording(id, secret);
      toasts.show(t('delete.done', { name: id }), 'ok');
      await ondeleted();
    },
  };
}
