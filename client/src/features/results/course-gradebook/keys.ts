/* The forms in which IDs and names are compared. */

/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};
const UNSPACED_SCRIPT = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

/** An ID without case, Brightspace's `#`, or the `'` and `="…"` that keep it as text in a spreadsheet. */
export function exactKey(id: string): string {
  return id
    .normalize('NFKC')
    .replace(/[\s\p{Cf}]/gu, '')
    .replace(/^="(.*)"$/, '$1')
    .replace(/^['#]+/, '')
    .toLowerCase();
}

/** `account`: a number, a username, or the part of an address before its `@`. */
export type ParsedId = { readonly account: string; readonly domain: string | null };

export function parseId(id: string): ParsedId {
  const key = exactKey(id);
  const [, account = key, domain = null] = /^([^@]+)@(.+)$/.exec(key) ?? [];
  return { account: numericKey(account) || account, domain };
}

export function idKey(id: string): string {
  const { account, domain } = parseId(id);
  return domain === null ? account : `${account}@${domain}`;
}

/** A number without what a spreadsheet drops or adds: leading zeros, separators and `.0`. Empty for other text. */
function numericKey(key: string): string {
  const digits = key.replace(/[.,]00?$/, '').replace(/-|[.,'](?=\d{3}(?!\d))/g, '');
  return /^\d+$/.test(digits) ? digits.replace(/^0+/, '') : '';
}

/** A name's words in any order, without case or accents. A file may repeat them in several columns. */
export function nameKey(name: string): string {
  return [...new Set(wordsOf(name))].sort().join(' ');
}

/** Every key that finds a listed name. Chinese, Japanese and Korean names are typed without a space between their parts. */
export function nameKeys(name: string): string[] {
  const words = wordsOf(name);
  if (!words.every((word) => UNSPACED_SCRIPT.test(word))) return [nameKey(name)];
  return [nameKey(name), words.join(''), [...words].reverse().join('')];
}

/** Removes the number that the server appends to a name that is taken, as on a student's second device. */
export function withoutNumber(name: string): string {
  return name.replace(/ \d+$/, '');
}

/** Whether `name` could be short for `fullName`, as "Ada" and "Ada E." are for "Example, Ada". */
export function isShortFor(name: string, fullName: string): boolean {
  const words = wordsOf(withoutNumber(name));
  if (words.length === 0) return withoutNumber(name) === withoutNumber(fullName);
  const fullWords = wordsOf(fullName);
  return words.every((word) => fullWords.some((fullWord) => fullWord.startsWith(word)));
}

export function wordsOf(name: string): string[] {
  const plain = name
    .replace(/['’‘ʼʻ`´]/g, '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036F\p{Cf}]/gu, '')
    .replace(/[^ -~]/g, (letter) => PLAIN_LETTERS[letter] ?? letter);
  return plain.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}
