import { flushSync, mount } from 'svelte';
import { supportTranslation } from '#client/src/ui/translation.ts';
import { keepTranslating, type TranslatorStyle } from '../../support/translator.ts';
import Sentences from './Sentences.svelte';

const [translated, plain] = document.querySelectorAll('div');
supportTranslation(translated);
const copies = [translated, plain].map((target) => mount(Sentences, { target }));

/** After each update: the translated page, and what translating the same page afresh gives. */
async function play(style: TranslatorStyle, updates: object[]): Promise<string[][]> {
  flushSync();
  keepTranslating(translated, style);
  const pairs = [];
  for (const values of updates) {
    for (const copy of copies) copy.update(values);
    await new Promise((resolve) => setTimeout(resolve));
    const fresh = plain.cloneNode(true) as Element;
    keepTranslating(fresh, style);
    pairs.push([translated.innerHTML, fresh.innerHTML]);
  }
  return pairs;
}

Object.assign(window, { play });
