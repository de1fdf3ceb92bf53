import { tokenizer } from 'acorn';
import type { Slip } from '#shared/challenges/sandbox.ts';
import { codePointName, INVISIBLE } from './characters.ts';
import type { ParsedSource } from './parse.ts';

const HIDDEN = new RegExp(`${INVISIBLE.source}|(?! )\\p{Zs}`, 'gu');

/** Slips in a program's names and strings. */
export function findTextSlips({ text, program }: ParsedSource): Slip[] {
  const tokens = tokenizer(text, { ecmaVersion: 'latest', sourceType: program.sourceType, locations: true });
  return [...tokens].flatMap(({ start, end, loc }): Slip[] => {
    const token = text.slice(start, end);
    const place = { node: 'the program', line: loc?.start.line ?? null };
    if (/^['"]n0['"]$/.test(token))
      return [{ ...place, kind: 'hint', reason: 'names n0, but the first node here is n1' }];
    const visible = token.replace(HIDDEN, '');
    // Emoji and some scripts need invisible characters, so only plain words count.
    if (visible === token || !/^[\w$'"-]{0,60}$/.test(visible)) return [];
    const shown = token.slice(0, 80).replace(HIDDEN, (character) => `<${codePointName(character)}>`);
    return [
      { ...place, kind: 'code', reason: `has an invisible character in ${shown}; type that word again` },
    ];
  });
}
