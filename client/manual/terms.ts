import { stemmer } from 'stemmer';

/** Its group makes `split` keep the words. */
const WORD = /([\p{L}\p{N}][\p{L}\p{N}'’]*)/gu;

/** Negative contractions, with or without their apostrophe. The group is the verb. */
const NEGATED_VERB = /^(ca|wo|do|does|did|is|are|was|were|has|have|could|should|would)n(?:['’]?t|not)$/;
const SHORTENED_VERBS: Readonly<Record<string, string>> = { ca: 'can', wo: 'will' };

/** The text and the query are respelled alike, so a rule does no harm where it yields a word that does not exist. */
const AMERICAN_SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/(?<stem>...)our/, '$<stem>or'],
  [/(?<stem>...[iy])s(?=e[drs]?$|ers$|ing|a[bt])/, '$<stem>z'],
  [/(?<stem>..t)re(?=s?$)/, '$<stem>er'],
  [/^(?<stem>lic|def|off)enc/, '$<stem>ens'],
  [/logue/, 'log'],
  [/^practi[sz]/, 'practic'],
  [/^grey/, 'gray'],
  [/^judgement/, 'judgment'],
  [/^programme(?=s?$)/, 'program'],
];

/** The stemmer would turn these into "http" and "ad". */
const IRREGULAR_STEMS = new Map([
  ['https', 'https'],
  ['added', 'add'],
  ['adding', 'add'],
]);

/** Words that say nothing about the subject of a question. They count only as part of a phrase, such as "sign in". */
const STOP_WORDS = new Set(
  `a about actually all also am an and any anyone anything anywhere are as at be been but by can could did do does doing for
  from get gets getting go got had has have he hello her here hi his how i if im in into is it its ive just keeps
  know let me much must my need needs of ok okay on onto or our please possible put really she should so some someone
  something still thanks that the their them there these they this to too u up us use using very want was way we
  went were what whats when where wheres which who why will with would you your`.split(/\s+/),
);

export function isStopWord(word: string): boolean {
  return STOP_WORDS.has(word);
}

/** The words of a text in lower case. A hyphen separates words, "can't" is "can not", and "node's" is "node". */
export function wordsOf(text: string): string[] {
  return (text.toLowerCase().match(WORD) ?? []).flatMap((word) => {
    const verb = NEGATED_VERB.exec(word)?.[1];
    return verb === undefined ? word.replace(/['’].*/, '') : [SHORTENED_VERBS[verb] ?? verb, 'not'];
  });
}

/** The words and what lies between them, which together are the text again. */
export function piecesOf(text: string): string[] {
  return text.split(WORD).filter((piece) => piece !== '');
}

export function americanSpellingOf(word: string): string {
  return AMERICAN_SPELLINGS.reduce(
    (spelling, [british, american]) => spelling.replace(british, american),
    word,
  );
}

/** The form in which a word from `wordsOf` is indexed and looked up. */
export function termOf(word: string): string {
  const stem = stemmer(americanSpellingOf(word));
  // Otherwise "one" would become the stop word "on".
  return IRREGULAR_STEMS.get(word) ?? (isStopWord(stem) ? word : stem);
}
