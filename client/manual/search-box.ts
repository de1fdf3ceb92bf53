/** The elements of the search, which `scripts/support/manual/frame.ts` writes into every page. */
export type SearchBox = {
  readonly input: HTMLInputElement;
  readonly status: HTMLElement;
  readonly results: HTMLElement;
};

export function findSearchBox(): SearchBox {
  const input = document.querySelector<HTMLInputElement>('.search input');
  const status = document.querySelector<HTMLElement>('.search [role=status]');
  const results = document.querySelector<HTMLElement>('.search ol');
  if (input === null || status === null || results === null) throw new Error('The page has no search box');
  return { input, status, results };
}

/** The address of the running script, which lies in the manual's top folder. Call it before any `await`. */
export function scriptAddress(): string {
  const script = document.currentScript;
  if (!(script instanceof HTMLScriptElement)) throw new Error('No classic script is running');
  return script.src;
}
