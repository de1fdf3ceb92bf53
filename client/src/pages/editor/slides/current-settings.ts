import type { Fact } from '../../../features/slide-facts/fact.ts';
import type { WordField } from './word-field.ts';

/** A setting and its value in running text, such as "W = 2". */
const QUOTED_SETTING = /\b(\w+)(\s?=\s?)(\w+)\b/g;
/** These say what is done, never how it turns out, so they stay true with the new values. */
const SETUP_PLACE = /\.(?:caption|question|given)$/;

/** Where a caption or a question quotes settings that have changed, its automatic words are its own with the new values. */
export function withCurrentSettings(
  field: WordField,
  checked: readonly Fact[],
  current: readonly Fact[],
): WordField {
  const { place, value = '' } = field;
  const settingIn = (facts: readonly Fact[], name: string): string | undefined =>
    facts.find(({ kind, id }) => kind === 'setting' && id?.toLowerCase() === name.toLowerCase())?.value;
  const automatic = value.replace(
    QUOTED_SETTING,
    (whole: string, name: string, equals: string, quoted: string) => {
      const now = settingIn(current, name);
      return now !== undefined && quoted === settingIn(checked, name) ? name + equals + now : whole;
    },
  );
  return SETUP_PLACE.test(place) && automatic !== value ? { ...field, automatic } : field;
}
