import { skeletonOf } from '#shared/classroom/lookalikes.ts';

/** A name has at most this many user-perceived characters, and this many bytes of UTF-8. */
const MAX_GRAPHEMES = 24;
const MAX_BYTES = 96;
/** Burmese and Tibetan put up to six marks on one letter. */
const MAX_MARKS = 6;
const MAX_ACCENTS = 2;

/**
 * Characters that are replaced by their plain form: full-width, circled and mathematical letters, ligatures. The
 * alphabets below U+2000 and Korean jamo are left alone, because NFKC would respell Thai น้ำ and Armenian Տաթև.
 */
const STYLED = /[\u2000-\u3130\u318F-\u{10FFFF}]+/gu;
/** Control and formatting characters and blank letters, except the joiners, which `cleanName` looks at in context. */
const INVISIBLE = /(?![\u180E\u200C\u200D])[\p{C}\u115F\u1160\u2800\u3164]/gu;
/** Group 1: a joiner that is part of the spelling (Persian, Sinhala, Malayalam, Mongolian) or of an emoji. */
const JOINER =
  /((?<=[\p{L}\p{M}])[\u180E\u200C\u200D](?=[\p{L}\p{M}])|(?<=\p{L}\p{M})[\u200C\u200D]|(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}]\uFE0F?)\u200D(?=\p{Extended_Pictographic}))|[\u180E\u200C\u200D]/gu;
/** Combining marks that belong to no script in particular. */
const ACCENT = /[\u0300-\u036F]|[\u1AB0-\u1AFF]|[\u1DC0-\u1DFF]|[\u20D0-\u20FF]|[\uFE20-\uFE2F]/u;

const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' });

/**
 * A person's name as everybody will see it: one line, short, without anything invisible that could hide
 * another name, reverse the text around it or pile marks over the lines above. Empty when nothing is left.
 */
export function cleanName(text: string): string {
  // Cut before normalising too: NFKC makes single characters 18 long, and a name is not worth the time.
  const visible = text
    .slice(0, 400)
    .replace(STYLED, (styled) => styled.normalize('NFKC'))
    .replace(/[^\S\uFEFF]|\u0085/gu, ' ')
    .replace(INVISIBLE, '')
    .normalize('NFC')
    .replace(/\u200C+/gu, '\u200C')
    .replace(JOINER, '$1')
    .replace(/(?<=^| )[\p{M}\p{Cf}]+/gu, '')
    .replace(/[\p{M}\p{Cf}]{2,}/gu, limitMarks);
  return shorten(visible.replace(/ +/g, ' ').trim(), 0);
}

/** A student ID without anything invisible; undefined when nothing is left. It is never shortened. */
export function cleanStudentId(text: string): string | undefined {
  const visible = text.normalize('NFC').replace(/\s+/gu, ' ').replace(/\p{C}/gu, '').trim();
  return visible === '' ? undefined : visible;
}

/**
 * A name that nobody of the class has, nor one that looks like it: `Ana`, or else `Ana 2`. `taken`: the
 * skeletons of the others' names.
 */
export function uniqueName(name: string, taken: Pick<ReadonlySet<string>, 'has'>): string {
  if (!taken.has(skeletonOf(name))) return name;
  for (let count = 2; ; count++) {
    const suffix = ` ${count}`;
    const candidate = shorten(name, suffix.length) + suffix;
    if (!taken.has(skeletonOf(candidate))) return candidate;
  }
}

/** Of the marks on one letter, those that a spelling can need: no script repeats a vowel or tone sign. */
function limitMarks(marks: string): string {
  const kept: string[] = [];
  let accents = 0;
  for (const mark of marks) {
    if (ACCENT.test(mark) ? ++accents <= MAX_ACCENTS : mark !== kept.at(-1)) kept.push(mark);
  }
  return kept.slice(0, MAX_MARKS).join('');
}

/** Cuts between graphemes, so that no letter loses its vowel, and leaves room for `reserve` ASCII characters. */
function shorten(name: string, reserve: number): string {
  let end = 0;
  let count = reserve;
  let bytes = reserve;
  for (const { segment, index } of graphemes.segment(name)) {
    // Some Burmese vowel signs are graphemes of their own.
    if (!/^\p{M}/u.test(segment)) end = index;
    bytes += utf8Length(segment);
    if (++count > MAX_GRAPHEMES || bytes > MAX_BYTES) return name.slice(0, end).trimEnd();
  }
  return name;
}

function utf8Length(text: string): number {
  return encodeURIComponent(text).replace(/%../g, '_').length;
}
