import { t } from './messages.ts';

export function duration(milliseconds: number): string {
  if (milliseconds < 1000) return t('milliseconds', { count: milliseconds });
  return seconds(
    milliseconds < 10_000 ? Math.round(milliseconds / 100) / 10 : Math.round(milliseconds / 1000),
  );
}

/** With the language's decimal mark, but without a thousands separator. */
export function seconds(count: number): string {
  return t(count < 1000 ? 'decimalSeconds' : 'seconds', { count });
}

/** Virtual time as a time of day, for a run that starts at noon. */
export function timeOfDay(milliseconds: number): string {
  const day = 86_400;
  const second = (((Math.floor(milliseconds / 1000) + day / 2) % day) + day) % day;
  const parts = [Math.floor(second / 3600), Math.floor(second / 60) % 60, second % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

/** Rounds down, so that a share just below a target never reads as the target. */
export function percent(share: number): string {
  return t('percent', { count: Math.floor(share * 1000 + 1e-9) / 10 });
}
