// Runs on every page of the manual. The search itself is a second script, which is fetched at the first keystroke.

import { findSearchBox, scriptAddress } from './search-box.ts';

const { input, status } = findSearchBox();
const searchScript = new URL('search.js', scriptAddress()).href;
let isSearchRequested = false;

function loadSearch(): void {
  if (isSearchRequested || input.value.trim() === '') return;
  isSearchRequested = true;
  status.textContent = 'Loading the search …';
  const script = document.createElement('script');
  script.src = searchScript;
  script.addEventListener('error', () => {
    script.remove();
    isSearchRequested = false;
    status.textContent = 'Couldn’t load the search. Check your connection, and press Enter.';
  });
  document.head.append(script);
}

/** Scrolls only the sidebar: `scrollIntoView` would move the page away from its anchor. */
function revealCurrentPage(): void {
  const sidebar = document.querySelector('.contents');
  const link = sidebar?.querySelector('[aria-current=page]');
  if (!sidebar || !link) return;
  const offset = link.getBoundingClientRect().top - sidebar.getBoundingClientRect().top;
  if (offset > sidebar.clientHeight / 2) sidebar.scrollTop += offset - sidebar.clientHeight / 3;
}

input.addEventListener('input', loadSearch);
input.addEventListener('keydown', ({ key }) => {
  if (key === 'Enter') loadSearch();
});
// After Back, the browser restores what was typed.
addEventListener('pageshow', loadSearch);
revealCurrentPage();
