/**
 * The look of a name, whatever letters it is written with: names with equal skeletons can be taken for each
 * other. After Unicode Technical Standard 39, section 4, with the letters that a class could meet.
 */
export function skeletonOf(name: string): string {
  const letters = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{Default_Ignorable_Code_Point}\p{Cf}\s]/gu, '')
    .replace(DIACRITICS, (marks) => marks.match(VIETNAMESE_MARK)?.join('') ?? '');
  return [...letters].map((letter) => LOOKS.get(letter) ?? letter).join('');
}

/** True for a name that claims to be of somebody who is no student. A number or a dot after it changes nothing. */
export function isReserved(name: string): boolean {
  const untilLastLetter = /^.*\p{L}/su.exec(name)?.[0] ?? '';
  return RESERVED.has(skeletonOf(untilLastLetter).replace(/[\p{M}\p{P}\p{S}]/gu, ''));
}

/**
 * Marks in the scripts where people often leave them out (José, Jose). Everywhere else a mark is a vowel or changes
 * the consonant, and tells names apart: राम and रीमा, ケン and ゲン.
 */
const DIACRITICS =
  /(?<=[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Common}])\p{M}+/gu;
/** These tell Latin names apart as well: Hùng, Hưng and Hung. The acute is too easy to overlook. */
const VIETNAMESE_MARK = /[\u0300\u0302\u0303\u0306\u0309\u031B\u0323]/gu;

/** In pairs: a letter, and the Latin letter or the digit for which it is taken. */
const PAIRS = [
  'аaвbеeкkмmнhоoрpсcтtуyхxѕsіiјjһhԁdԛqԝwзeьbпnгr',
  'αaβbεeηnιiκkμmνvοoρpτtυuχxγyωwσo',
  'օoոnսuհhցgքpℓlıiɑaɡgłløođdæa',
  '0o1l|l!i@a$s',
];

const LOOKS: ReadonlyMap<string, string> = new Map(
  PAIRS.flatMap((pairs) => pairs.match(/../gu) ?? []).map((pair) => [...pair] as [string, string]),
);

const RESERVED: ReadonlySet<string> = new Set(
  ['instructor', 'teacher', 'professor', 'admin', 'administrator', 'moderator', 'quorum call'].map(
    skeletonOf,
  ),
);
