import { READY_SETUPS } from '#shared/boards/boards.ts';
import { isSample } from '#shared/classroom/recording-id.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import type { ClassSummary } from '#shared/wire/class-list.ts';
import { unnamedText } from '#client/src/features/own-classes/class-text.ts';
import { t as ownText } from '#client/src/features/own-classes/messages.ts';
import { roundName } from '#client/src/features/round/round-title.ts';
import { currentLanguage } from '#shared/text/catalogue.ts';
import { t as sampleText } from '#client/src/features/story/sample/messages.ts';
import { t } from './messages.ts';

const TITLES_MAX = 3;

export function className({ id, name, opened }: ClassSummary): string {
  if (isSample(id)) return sampleText('name');
  return name ?? (opened === null ? id : unnamedText(opened));
}

/** What a class played: its first rounds and lessons, or else the system that it began with. */
export function subjectText(summary: ClassSummary): string {
  const { system } = summary;
  const all = playedTitles(summary);
  if (all.length === 0) return system === null ? '' : systemTitle(system);
  const titles = all.slice(0, TITLES_MAX).join(' · ');
  return all.length > TITLES_MAX ? t('andMore', { titles, count: all.length - TITLES_MAX }) : titles;
}

/** The rounds and lessons that a class has played. */
export function playedTitles({ rounds, lessons }: ClassSummary): string[] {
  const setups = rounds.flatMap((id) => READY_SETUPS.find((setup) => setup.id === id) ?? []);
  return [...setups.map(({ id }) => roundName(id)), ...lessons];
}

/** When a class was last used, how large it is, and when it expires, if it does. An unnamed class has a date in its title. */
export function factsText({ id, name, live, touched, students, expires, keepDays }: ClassSummary): string {
  if (isSample(id)) return sampleText('text', { count: students });
  const when = live ? [t('live')] : name === null ? [] : [unbroken(dateText(touched, false))];
  return [
    ...when,
    unbroken(ownText('students', { count: students })),
    ...expiryFacts(expires, keepDays),
  ].join(' · ');
}

/** For its teacher, who hands out the code. */
export function ownFactsText(
  { students, expires, keepDays }: ClassSummary,
  code: string,
  isOver: boolean,
): string {
  return [
    unbroken(ownText('students', { count: students })),
    isOver ? ownText('ended') : unbroken(t('code', { code })),
    ...expiryFacts(expires, keepDays),
  ].join(' · ');
}

function expiryFacts(expires: string | null, keepDays: number | null): string[] {
  return expires === null ? [] : [t('keptUntil', { date: unbroken(dateText(expires, keepDays === 0)) })];
}

export function systemTitle(id: string): string {
  return currentEngine.systems.find((system) => system.id === id)?.title ?? id;
}

export function sizeText(bytes: number): string {
  const [size, unit] = bytes < 1e6 ? [Math.ceil(bytes / 1000), 'kilobyte'] : [bytes / 1e6, 'megabyte'];
  return size.toLocaleString(currentLanguage(), { style: 'unit', unit, maximumFractionDigits: 1 });
}

function unbroken(text: string): string {
  return text.replaceAll(' ', '\u00A0');
}

function dateText(time: string, withTime: boolean): string {
  const timeStyle = withTime ? 'short' : undefined;
  return new Date(time).toLocaleString(currentLanguage(), { dateStyle: 'medium', timeStyle });
}
