import {
  countWords,
  SLIDE_TEXT_MIN_PX,
  SLIDE_WORDS_MAX,
  STRONG_ARROWS_MAX,
} from '#shared/teaching/checks/legibility.ts';
import type { Places } from './jumps.ts';

const PHONE_TEXT_MIN_PX = 12;
/** Clipped or overlapping elements that one row names. */
const NAMED_MAX = 2;

/** What inspect-slide.js finds below a slide's header. */
export type Inspection = {
  readonly texts: readonly { readonly text: string; readonly size: number; readonly isInPicture: boolean }[];
  /** Null without a picture of a cluster. */
  readonly stage: {
    readonly arrows: number;
    /** Those that cover a partition, or are not on their node's side of it. */
    readonly misplacedRequests: readonly string[];
    /** Null on a slide with several pictures. */
    readonly places: Places | null;
  } | null;
  readonly clipped: readonly string[];
  readonly overlapping: readonly string[];
};

/** What inspect-slide.js finds on a student's page, and the page's height in pixels. */
export type PhoneInspection = Omit<Inspection, 'stage'> & {
  readonly brokenWords: readonly string[];
  readonly height: number;
};

export type SeenPhone = PhoneInspection & {
  /** Its node, and whether it is at a turn. */
  readonly name: string;
  readonly size: { readonly width: number; readonly height: number; readonly textMin: number };
};

export type Row = { readonly text: string; readonly hasProblems: boolean };

export const HEADING = `${'slide'.padEnd(32)} words  px arrows  problems`;

/** One slide's line in the table. */
export function rowOf(
  name: string,
  { texts, clipped, overlapping, stage }: Inspection,
  isPhone: boolean,
  { phoneProblems, jumps }: Readonly<Record<'phoneProblems' | 'jumps', readonly string[]>>,
): Row {
  const words = countWords(texts.map(({ text }) => text).join(' '));
  const [smallest = { text: '', size: 0 }] = texts.toSorted((a, b) => a.size - b.size);
  const size = Math.round(smallest.size);
  const problems = [
    ...(size < (isPhone ? PHONE_TEXT_MIN_PX : SLIDE_TEXT_MIN_PX)
      ? [`small: "${smallest.text.slice(0, 24)}"`]
      : []),
    ...((stage?.arrows ?? 0) > STRONG_ARROWS_MAX ? [`over ${STRONG_ARROWS_MAX} arrows`] : []),
    ...listed('request across the partition', stage?.misplacedRequests ?? []),
    ...listed('jump', jumps),
    ...listed('clipped', clipped),
    ...listed('overlap', overlapping),
    ...listed('against the wall', phoneProblems),
  ];
  const hints = words > SLIDE_WORDS_MAX ? [`(hint: over ${SLIDE_WORDS_MAX} words)`] : [];
  const arrows = String(stage?.arrows ?? '').padStart(7);
  const text = `${name.padEnd(32)} ${String(words).padStart(5)} ${String(size).padStart(3)}${arrows}  ${[...problems, ...hints].join('; ')}`;
  return { text: text.trimEnd(), hasProblems: problems.length > 0 };
}

export const PHONE_HEADING = `${'slide'.padEnd(32)} phones scroll  problems`;

/** One slide's line in the table of students' phones. Each problem is named once, for the first phone that has it. */
export function phoneRowOf(name: string, phones: readonly SeenPhone[]): Row {
  const firstWith = new Map<string, string>();
  for (const phone of phones)
    for (const problem of problemsOf(phone))
      if (!firstWith.has(problem)) firstWith.set(problem, `${phone.name} at ${phone.size.width}`);
  const problems = [...firstWith].map(([problem, phone]) => `${phone}: ${problem}`);
  const scrolling = phones.filter(({ height, size }) => height > size.height).length;
  const counts = [phones.length, scrolling].map((count) => String(count).padStart(7)).join('');
  const text = `${name.padEnd(32)}${counts}  ${problems.join('; ')}`;
  return { text: text.trimEnd(), hasProblems: problems.length > 0 };
}

function problemsOf({ texts, clipped, overlapping, brokenWords, size }: SeenPhone): string[] {
  const [smallest] = texts
    .filter((text) => Math.round(text.size) < (text.isInPicture ? size.textMin : PHONE_TEXT_MIN_PX))
    .sort((a, b) => a.size - b.size);
  return [
    ...(smallest === undefined ? [] : [`${Math.round(smallest.size)} px: "${smallest.text.slice(0, 24)}"`]),
    ...listed('clipped', clipped),
    ...listed('overlap', overlapping),
    ...listed('broken word', brokenWords),
  ];
}

function listed(problem: string, names: readonly string[]): string[] {
  const more = names.length > NAMED_MAX ? ` (+${names.length - NAMED_MAX})` : '';
  return names.length === 0 ? [] : [`${problem}: ${names.slice(0, NAMED_MAX).join(', ')}${more}`];
}
