import { getContext, setContext } from 'svelte';

/** Is given a way to scroll on while a result continues below the window, and null once its end has been on screen. */
export type ReportUnread = (scroll: (() => void) | null) => void;

/** Only the space under the last line may be cut off. CSS pixels. */
const SLACK_PX = 4;
/** The share of the window by which one press scrolls. */
const PAGE_SHARE = 0.7;

const KEY = Symbol('report unread');

/** A single player's guide makes the screen look complete, so it asks whether the text continues. */
export function provideReportUnread(report: ReportUnread | undefined): void {
  setContext(KEY, report);
}

export function getReportUnread(): ReportUnread | undefined {
  return getContext(KEY);
}

/** Reports on `text` until the returned function is called. */
export function watchUnread(text: HTMLElement, report: ReportUnread): () => void {
  const scroll = (): void => scrollBy(0, PAGE_SHARE * innerHeight);
  let seenUntil = 0;
  let frame = 0;

  function update(): void {
    const { top, height } = text.getBoundingClientRect();
    seenUntil = Math.max(seenUntil, innerHeight - top);
    report(height > seenUntil + SLACK_PX ? scroll : null);
  }

  // The guide's buttons can resize this window, which is an error inside a ResizeObserver.
  function updateSoon(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  }

  const observer = new ResizeObserver(updateSoon);
  // The text moves when anything above it changes its height.
  for (const element of [text, document.body]) observer.observe(element);
  for (const type of ['scroll', 'resize']) addEventListener(type, updateSoon);
  return () => {
    observer.disconnect();
    cancelAnimationFrame(frame);
    for (const type of ['scroll', 'resize']) removeEventListener(type, updateSoon);
    report(null);
  };
}
