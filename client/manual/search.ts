// The search of the manual, with the text of all its sections. `page.ts` loads it.

import { findSearchBox, scriptAddress } from './search-box.ts';
import { SearchIndex, type Match } from './search-index.ts';
import type { Section } from './section.ts';
import { snippetOf } from './snippet.ts';

/** Filled in by `scripts/support/manual/scripts.ts`. */
declare const MANUAL_SECTIONS: readonly Section[];

const { input, status, results } = findSearchBox();
const manualAddress = scriptAddress();

function showResults(index: SearchIndex): void {
  const query = input.value.trim();
  const matches = index.find(input.value);
  results.replaceChildren(...matches.map(resultOf));
  status.textContent = query === '' ? '' : summaryOf(query, matches.length);
}

function summaryOf(query: string, count: number): string {
  if (count === 0) return `No results for “${query}”. Try another word.`;
  return `${count} ${count === 1 ? 'result' : 'results'} for “${query}”`;
}

function resultOf(match: Match): HTMLElement {
  const { address, page, heading } = match.section;
  const link = element('a', heading === '' ? page : `${page} › ${heading}`);
  link.href = new URL(address, manualAddress).href;
  const snippet = snippetOf(match).map(({ text, isMatch }) => (isMatch ? element('mark', text) : text));
  return element('li', link, element('p', ...snippet));
}

/** Strings become text nodes, never markup. */
function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/** The arrow keys move between the input and the results, Enter goes to the first, and Escape clears the search. */
function handleKey(event: KeyboardEvent, index: SearchIndex): void {
  if (event.isComposing) return;
  const stops: HTMLElement[] = [input, ...results.querySelectorAll('a')];
  const position = stops.findIndex((stop) => stop === event.target);
  if (event.key === 'ArrowDown' || (event.key === 'Enter' && event.target === input)) {
    stops[position + 1]?.focus();
  } else if (event.key === 'ArrowUp') {
    stops[position - 1]?.focus();
  } else if (event.key === 'Escape') {
    input.value = '';
    input.focus();
    showResults(index);
  } else {
    return;
  }
  event.preventDefault();
}

void SearchIndex.of(MANUAL_SECTIONS).then((index) => {
  input.addEventListener('input', () => showResults(index));
  for (const part of [input, results]) part.addEventListener('keydown', (event) => handleKey(event, index));
  showResults(index);
});
