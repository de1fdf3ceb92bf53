import { lookUp } from '../base/table.ts';
import type { Lesson } from '../teaching/lesson.ts';
import { contentVersion } from '../teaching/student-copy.ts';
import { sourceOf } from '../teaching/translation/translate.ts';

/**
 * Built-in lessons that were only reworded: their content version, and the version that their results keep. Add a
 * line only if the steps, questions, choices and marks are the same.
 */
const REWORDED: Readonly<Record<string, string>> = {
  '8c3cc70e': '6da7ad9b', // 01-who-may-write
  '8744bb3d': '46047183', // 05-both-said-yes
  '3284891f': '3ac2abcf', // 23-one-shop-two-stores
  cd99126f: '9e3f2e42', // 34-quorums-by-hand
  df9ad853: 'f0a5011d', // 35-merging-by-hand
  aaf9b695: 'de878b20', // 36-could-one-copy
  fe85e120: '4e8247be', // 37-nobody-has-both
};

/** The version that a lesson's homework results name, in every language. Marks of different versions are kept apart. */
export function resultVersion(lesson: Lesson): string {
  const { language: _language, translations: _translations, ...source } = sourceOf(lesson);
  const version = contentVersion(source);
  return lookUp(REWORDED, version) ?? version;
}
