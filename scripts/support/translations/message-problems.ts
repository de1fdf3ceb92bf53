import { parse, type PluralCategory, type Token } from '@messageformat/parser';

/** What is wrong with the translation of an ICU message. Each problem completes "The translation". */
export function messageProblems(english: string, translation: string, language: string): string[] {
  const invalid = syntaxProblems(translation, language);
  if (invalid.length > 0) return invalid;
  const known = argumentsOf(english);
  const unknown = argumentsOf(translation).filter((name) => !known.includes(name));
  const shown = shownArguments(parse(translation));
  const lacking = new Set(shownArguments(parse(english)).filter((name) => !shown.includes(name)));
  const [wantedTags, tags] = [tagsOf(english), tagsOf(translation)];
  return [
    ...unknown.map((name) => `has the argument {${name}}, which the English lacks`),
    ...[...lacking].map((name) => `does not show the argument {${name}}`),
    ...(tags === wantedTags ? [] : [`has ${tags}, but the English has ${wantedTags}`]),
  ];
}

export function argumentsOf(message: string): string[] {
  const namesIn = (tokens: readonly Token[]): string[] =>
    tokens.flatMap((token) => [
      ...('arg' in token ? [token.arg] : []),
      ...('cases' in token ? token.cases.flatMap((option) => namesIn(option.tokens)) : []),
    ]);
  return [...new Set(namesIn(parse(message)))].sort();
}

/** The arguments whose value a reader sees. The others only choose a plural or a case. */
function shownArguments(tokens: readonly Token[], counted?: string): string[] {
  return tokens.flatMap((token) => {
    if (token.type === 'octothorpe') return counted ?? [];
    if (!('cases' in token)) return 'arg' in token ? token.arg : [];
    return token.cases.flatMap((option) =>
      shownArguments(option.tokens, token.type === 'select' ? counted : token.arg),
    );
  });
}

function tagsOf(message: string): string {
  const tags = [...new Set(message.match(/<\w+>/g))].sort();
  return tags.length === 0 ? 'no tags' : tags.join(' and ');
}

type PluralCategories = Record<Intl.PluralRuleType, PluralCategory[]>;
const categoriesByLanguage = new Map<string, PluralCategories>();

function pluralCategoriesOf(language: string): PluralCategories {
  const of = (type: Intl.PluralRuleType) =>
    new Intl.PluralRules(language, { type }).resolvedOptions().pluralCategories;
  const categories = categoriesByLanguage.get(language) ?? {
    cardinal: of('cardinal'),
    ordinal: of('ordinal'),
  };
  categoriesByLanguage.set(language, categories);
  return categories;
}

function syntaxProblems(message: string, language: string): string[] {
  const problemsIn = (tokens: readonly Token[]): string[] => {
    const text = tokens.map((token) => (token.type === 'content' ? token.value : '_')).join('');
    const withoutTags = text.replace(/<name>([^<]*)<\/name>/g, '$1').replace(/<b>([^<]*)<\/b>/g, '$1');
    return [
      ...(/<\/?\w+>/.test(withoutTags) ? ['has an unknown or unbalanced tag'] : []),
      ...tokens.flatMap((token) => {
        if (!('cases' in token)) return [];
        const hasOther = token.cases.some(({ key }) => key === 'other');
        return [
          ...(hasOther ? [] : [`has no "other" case for {${token.arg}}`]),
          ...token.cases.flatMap((option) => problemsIn(option.tokens)),
        ];
      }),
    ];
  };
  try {
    return problemsIn(parse(message, pluralCategoriesOf(language)));
  } catch (error) {
    return [`is not a valid ICU message: ${(error as Error).message}`];
  }
}
