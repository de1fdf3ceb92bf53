import { shownText } from '#shared/scene/contents.ts';
import type { Band, Bar, Timeline } from '#shared/scene/timeline/model.ts';
import { duration, seconds, timeOfDay } from '#shared/scene/units/units.ts';
import type { Precedence } from './history/single-copy.ts';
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

export function laneName({ lanes }: Timeline, id: string): string {
  return lanes.find((lane) => lane.id === id)?.label ?? id;
}

export function precedenceLabel(timeline: Timeline, { first, second }: Precedence): string {
  return t('key.order', { first: laneName(timeline, first.lane), second: laneName(timeline, second.lane) });
}

/** Whom a network fault separates, for a picture without lanes. Empty if its label says so. */
export function sidesLabel(timeline: Timeline, { sides, namesSides }: Band): string {
  const names = sides
    .filter(({ length }) => length > 0)
    .map((side) => side.map((id) => laneName(timeline, id)))
    .map((side) => (side.length > 1 ? `(${side.join(', ')})` : side.join()));
  const [first, second] = names;
  if (namesSides === true || first === undefined || second === undefined) return '';
  return names.length === 2 ? t('between', { first, second }) : names.join(' | ');
}

/** A request's label before and after the value that it wrote. Null if the label does not name that value. */
export function aroundValue({ label, wrote }: Bar): readonly [before: string, after: string] | null {
  const value = wrote === undefined ? '' : shownText(wrote);
  const start = value === '' ? -1 : label.lastIndexOf(value);
  if (start === -1) return null;
  const [before, after] = [label.slice(0, start), label.slice(start + value.length)];
  // Chinese sets no space before the value. Elsewhere, a match without one is only a part of a word.
  const startsWord = /(?:^|[\s\p{Script=Han}])$/u.test(before);
  const endsWord = /^(?:$|[\s,，（])/.test(after);
  return startsWord && endsWord ? [before, after] : null;
}
