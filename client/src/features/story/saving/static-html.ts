import { flushSync, mount, unmount } from 'svelte';
import { ownStylesheets } from '#client/src/net/stylesheets.ts';
import type { SavedSection } from '../step.ts';
import type { SavedSlides } from './saved-slides.ts';
import StoryDocument from './StoryDocument.svelte';
import { inlineSvgAttributes } from './svg-attributes.ts';

/** `chapters`: the markup of each section, by its ID. `scopes`: the style scopes of the components in them. */
export type StaticStory = {
  readonly chapters: ReadonlyMap<string, string>;
  readonly scopes: readonly string[];
};

/** A file cannot load the page's font, so pictures are measured in one that every reader has. */
const FONT = 'Arial, Helvetica, sans-serif';
const AT_REST = '*, ::before, ::after { animation: none !important; transition: none !important; }';
/** A picture measures its text and then lays itself out again, which can take several rounds. */
const LAYOUT_ROUNDS = 3;
const SCOPE = /svelte-[a-z0-9]+/g;

/** Draws a story off the screen with the player's own components, and copies the result. The DOM escapes all text. */
export async function renderStatic(
  sections: readonly SavedSection[],
  asksReader = false,
  slides: SavedSlides = new Map(),
): Promise<StaticStory> {
  const host = document.createElement('div');
  host.style.cssText = `position: fixed; left: -200vw; top: 0; width: 400px; font: 16px ${FONT}; --font: ${FONT}; --gentle: 0s`;
  host.style.color = 'var(--ink)';
  // Files are light, whatever the page's theme.
  host.dataset['theme'] = 'light';
  host.inert = true;
  // A browser's translator would rewrite some of the text before it is copied.
  host.translate = false;
  document.body.append(host);
  const story = mount(StoryDocument, { target: host, props: { sections, asksReader, slides } });
  try {
    for (let round = 0; round < LAYOUT_ROUNDS; round++) {
      flushSync();
      await new Promise((resolve) => setTimeout(resolve));
    }
    inlineSvgAttributes(host);
    const chapters = [...host.querySelectorAll<HTMLElement>('[data-chapter]')].map(
      (section) => [section.dataset['chapter'] ?? '', section.outerHTML.replaceAll('<!---->', '')] as const,
    );
    const scopes = [...host.querySelectorAll('[class]')].flatMap(
      (one) => one.getAttribute('class')?.match(SCOPE) ?? [],
    );
    return { chapters: new Map(chapters), scopes };
  } finally {
    await unmount(story);
    host.remove();
  }
}

/** The page's global rules, and those of the components that were used. */
export function styleFor(parts: readonly StaticStory[]): string {
  const scopes = new Set(parts.flatMap((part) => part.scopes));
  const rules = ownStylesheets()
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSStyleRule || rule instanceof CSSGroupingRule)
    .map(({ cssText }) => cssText)
    .filter((text) => (text.match(SCOPE) ?? []).every((scope) => scopes.has(scope)));
  return [...rules, `:root { --font: ${FONT}; }`, AT_REST].join('\n');
}
