import { ITEM_MINUTES_MAX, PLAN_TITLE_MAX } from '#shared/plans/teaching-plan.ts';
import { t } from './messages.ts';

export function checkTitle(text: string): string | null {
  const { length } = text.trim();
  return length > PLAN_TITLE_MAX ? t('tooLong', { length, max: PLAN_TITLE_MAX }) : null;
}

/** Chinese keyboards type full-width digits. */
export function minutesIn(text: string): number {
  return Number(text.normalize('NFKC'));
}

export function checkMinutes(text: string): string | null {
  const minutes = minutesIn(text);
  const isValid = Number.isInteger(minutes) && minutes >= 1 && minutes <= ITEM_MINUTES_MAX;
  return isValid ? null : t('notMinutes', { max: ITEM_MINUTES_MAX });
}
