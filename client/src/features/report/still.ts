import { flushSync, mount, unmount } from 'svelte';
import type { Simulation } from '../../../../shared/engine/api.ts';
import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
import type { Still } from './content.ts';

const WIDTH = 1040;
const HEIGHT = 480;
/** An image cannot load the page's font, so the stage is measured in one that every reader has. */
const FONT = 'Arial, Helvetica, sans-serif';
const BOX = `width: ${WIDTH}px; height: ${HEIGHT}px; font: 20px ${FONT}; --font: ${FONT}; background: var(--ground)`;
const AT_REST = '*, ::before, ::after { animation: none !important; transition: none !important; }';

/** The stage as an SVG image in the light theme, which needs no script, scales and prints. */
export async function drawStill(simulation: Simulation): Promise<Still> {
  const host = document.createElement('div');
  host.style.cssText = `${BOX}; position: fixed; left: -200vw; top: -200vh`;
  host.inert = true;
  document.body.append(host);
  const stage = mount(LiveStage, { target: host, props: { simulation, trace: null, revision: null } });
  try {
    flushSync();
    // The stage measures its text and then lays itself out again.
    await new Promise((resolve) => setTimeout(resolve));
    const description = host.querySelector('[role=img]')?.getAttribute('aria-label') ?? '';
    return { url: imageOf(host), width: WIDTH, height: HEIGHT, description };
  } finally {
    await unmount(stage);
    host.remove();
  }
}

function imageOf(host: HTMLElement): string {
  const copy = document.createElement('div');
  copy.style.cssText = BOX;
  const style = document.createElement('style');
  style.textContent = `${rulesFor(host)}\n${AT_REST}`;
  copy.append(style, ...[...host.children].map((child) => child.cloneNode(true)));
  const size = `width="${WIDTH}" height="${HEIGHT}"`;
  const markup = new XMLSerializer().serializeToString(copy);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${WIDTH} ${HEIGHT}"><foreignObject ${size}>${markup}</foreignObject></svg>`;
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
}

/** The page's global style rules, and those of the components inside an element. */
function rulesFor(host: HTMLElement): string {
  const scope = /svelte-[a-z0-9]+/g;
  const used = new Set(host.innerHTML.match(scope));
  return [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSStyleRule)
    .filter(({ selectorText }) => (selectorText.match(scope) ?? []).every((name) => used.has(name)))
    .map(({ cssText }) => cssText)
    .join('\n');
}
