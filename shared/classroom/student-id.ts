/* The forms in which student IDs are compared. */
import { asciiDigits } from '#shared/base/digits.ts';

/** `account`: a number, a username, or the part of an address before its `@`. */
export type ParsedId = { readonly account: string; readonly domain: string | null };

export function parseId(id: string): ParsedId {
  const key = plainId(id);
  const [, account = key, domain = null] = /^([^@]+)@(.+)$/.exec(key) ?? [];
  return { account: numericKey(account) || account, domain };
}

/** Equal for all spellings of one ID. */
export function idKey(id: string): string {
  const { account, domain } = parseId(id);
  return domain === null ? account : `${account}@${domain}`;
}

/** What a file has in place of a missing ID. A student without one may type the same. */
export function isPlaceholderId(id: string): boolean {
  return /^(?:[-?0]*|n\/a|none|null|unknown|[无無]|なし|없음|нет)$/.test(plainId(id));
}

/** An ID without case, Brightspace's `#`, or the `'` and `="…"` that keep it as text in a spreadsheet. */
export function plainId(id: string): string {
  return asciiDigits(id.normalize('NFKC'))
    .replace(/[\s\p{Cf}]/gu, '')
    .replace(/^="(.*)"$/, '$1')
    .replace(/^['#]+/, '')
    // Japanese, Chinese and Turkish keyboards type these for a hyphen, a dot and an i.
    .replace(/[\p{Pd}−ー]/gu, '-')
    .replaceAll('。', '.')
    .replace(/[İı]/g, 'i')
    .toLowerCase();
}

/** A number without what a spreadsheet drops or adds: leading zeros, separators, `.0` or an exponent. Empty for other text. */
function numericKey(key: string): string {
  const [, first = '', rest = '', exponent] = /^(\d)[.,](\d+)e\+?(\d+)$/.exec(key) ?? [];
  if (rest.length === Number(exponent)) return first + rest;
  const digits = key.replace(/[.,]00?$/, '').replace(/-|[.,'’٬](?=\d{3}(?!\d))/g, '');
  return /^\d+$/.test(digits) ? digits.replace(/^0+/, '') : '';
}
