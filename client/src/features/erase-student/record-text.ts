import type { StudentRecord } from '#shared/wire/gradebook.ts';
import { t } from './messages.ts';

export function recordText({ name, studentId = t('noId'), answers, hasLeft }: StudentRecord): string {
  return t(hasLeft ? 'formerEntry' : 'entry', { name, studentId, answers });
}
