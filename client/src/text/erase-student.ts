import { t } from './erase-student/messages.ts';

/** The confirmation before an instructor erases a student. */
export const eraseStudentWords = (name: string) =>
  ({
    name,
    open: t('open'),
    title: t('title'),
    text: t('text', { name }),
    cancel: t('cancel'),
    confirm: t('confirm'),
    done: t('done', { name }),
  }) as const;
