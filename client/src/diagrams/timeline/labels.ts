import type { Band, Timeline } from '#shared/scene/timeline/model.ts';
import { duration, seconds, timeOfDay } from '#shared/scene/units/units.ts';
import { t } from './messages.ts';

export function bandLabel({ isPlanned, label, from, until }: Band): string {
  if (!isPlanned) return label;
  return until === null ? t('next', { label }) : t('nextFor', { label, time: duration(until - from) });
}

/** What is still to come is counted from now. */
export function timeLabel({ hasTimestamps, now }: Timeline, at: number): string {
  if (at > now) return `+${duration(at - now)}`;
  return hasTimestamps ? timeOfDay(at) : seconds(Math.floor(at / 100) / 10);
}
