import * as v from 'valibot';

/** A language tag, such as `de` or `zh-Hans`. */
export const LanguageTag = v.pipe(
  v.string(),
  v.regex(/^[a-z]{2,3}(?:-[\dA-Za-z]{2,8}){0,3}$/, 'must be a language tag, such as de, pt-BR or zh-Hans'),
);
