// Refused, unanswered and lost each have one name, on every screen and in every complete language.

import path from 'node:path';
import { expect, test } from 'vitest';
import { readLanguage } from '#scripts/support/translations/language.ts';
import { COMPLETE_LANGUAGES } from '#scripts/support/translations/policy.ts';
import { screenEntries } from '#scripts/support/translations/screen-entries.ts';
import { entryFor } from '#scripts/support/translations/source-entry.ts';
import { english } from '#shared/lessons/english/index.ts';

type Text = { readonly place: string; readonly text: string };

const client = path.join(import.meta.dirname, '../../client');
const messages = screenEntries(client);

function textsIn(value: unknown, place: string): Text[] {
  if (typeof value === 'string') return [{ place, text: value }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) => textsIn(member, `${place}.${key}`));
}

/** The words that a reader sees, without the names of a message's arguments. */
function wordsOf(message: string): string {
  return message.replace(/\{\w+(, (plural|select),|(, number)?\})/g, '#');
}

const ENGLISH: readonly Text[] = [
  ...messages.map(({ msgctxt, msgid }) => ({ place: msgctxt, text: wordsOf(msgid) })),
  ...textsIn(english, 'lessons'),
];

const REQUEST = '(request|write|read|stroke|errand|operation|payment)s?';

/** A text may say that a request "can fail" or "gets an error" in general. These would name how one has ended. */
const OTHER_NAMES = {
  'a request that failed': new RegExp(
    `\\b${REQUEST}( (that|which))?( (has|have|had))? failed|failed ${REQUEST}\\b`,
    'i',
  ),
  'a label or count of failures':
    /^(# )?(failed|fails|unknown|an error|errors)$|# (failed|unknown|errors?)\b/i,
  'a request without a result': /\bgot no result/i,
  'an unknown outcome': /unknown outcome|outcome unknown/i,
  'a request that was turned away': /\bturn(s|ed|ing)? (\w+ ){0,2}away/i,
};

/** This labels a message between two nodes, in which one says that it does not know a transaction's decision. */
const NOT_AN_OUTCOME = ['shared/scene/message-sequence:word.unknown'];

test.each(Object.entries(OTHER_NAMES))('no screen or lesson speaks of %s', (_, pattern) => {
  const found = ENGLISH.filter(({ place, text }) => pattern.test(text) && !NOT_AN_OUTCOME.includes(place));
  expect(found).toEqual([]);
});

/** As in docs/internals/translation-glossary.md. */
const NAMES: readonly ({ readonly en: RegExp } & Readonly<Record<string, RegExp>>)[] = [
  { en: /\brefused\b/i, de: /ablehn|abgelehnt|lehnte/i, es: /rechaz/i, 'zh-Hans': /拒绝/ },
  { en: /\bunanswered\b/i, de: /unbeantwortet/i, es: /sin respuesta/i, 'zh-Hans': /无回应/ },
  {
    en: /\bnot served\b/i,
    de: /nicht bedient/i,
    es: /sin atender/i,
    'zh-Hans': /(未得到|得不到|没有得到)服务/,
  },
  {
    en: new RegExp(
      `^(# )?lost$|#(</b>)? lost|\\blost (#|${REQUEST}\\b)|\\b${REQUEST} (is|are|was|were) lost|(then|but) lost[.,]`,
      'i',
    ),
    de: /verlor/i,
    es: /perd|pierd/i,
    'zh-Hans': /丢失/,
  },
];

/** These speak of something other than a request: money, packets, marks, or a seller's choice. */
const OTHER_SUBJECTS = [
  'features/boards/shop:score.',
  'shared/scene:link.loss',
  'pages/class/marks:keyChange',
  'text/decisions:serve.refuse.deed',
];

test.each(COMPLETE_LANGUAGES)('%s has one translation for each name', (tag) => {
  const translated = readLanguage(client, tag, messages).sections.flatMap(({ file, sources }) =>
    sources
      .filter(({ msgctxt }) => !OTHER_SUBJECTS.some((start) => msgctxt.startsWith(start)))
      .map((source) => ({ ...source, translation: entryFor(file, source)?.msgstr[0] ?? '' })),
  );
  for (const name of NAMES) {
    const uses = translated.filter(({ msgid }) => name.en.test(wordsOf(msgid)));
    const others = uses.filter(({ translation }) => name[tag]?.test(translation) !== true);
    expect(uses.length).toBeGreaterThan(20);
    expect
      .soft(others.map(({ msgctxt, msgid, translation }) => `${msgctxt}: ${msgid} → ${translation}`))
      .toEqual([]);
  }
});
