import type { Holding, Meter, Scene, SceneNode, SceneRequest, SceneValue } from '../model.ts';

/* Estimates of how many lines of text the parts of a picture take. A screen measures what it really draws. */

/** The letters in one line of a narrow and a wide column, and of a summary under a list and under a row. */
export const LETTERS = { narrow: 18, wide: 23, underList: 42, underRow: 90 };
/** A box's padding and its distance from the next. */
const FRAME = 0.7;
const LETTERS_PER_DOT = 1.7;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
const countOf = (...parts: unknown[]): number => parts.filter((part) => part != null).length;
const wrapped = (text: string, letters: number): number => Math.ceil(text.length / letters);

/** A count's dots stand beside its text if they fit. */
function meterLines(meter: Meter | null, letters: number): number {
  if (meter === null) return 0;
  const isInline = meter.kind === 'count' && LETTERS_PER_DOT * meter.of + meter.text.length <= letters;
  return isInline ? 1 : 1 + wrapped(meter.text, letters);
}

function valueLines({ items, tag, thing }: SceneValue): number {
  return (items?.length ?? 1) + countOf(tag) + (thing === 'cart' ? FRAME : 0.3);
}

function holdingLines({ values, pending, hint, removed, store }: Holding): number {
  const isUncommitted = [...values, pending].some((value) => value?.state === 'uncommitted');
  return (
    Math.max(1, ...values.map(valueLines)) + countOf(pending, hint, removed, store) + Number(isUncommitted)
  );
}

export function copyLines({ holdings, log, role, term, notes, meter }: SceneNode): number {
  const texts = sum(
    notes.map(({ badge, text }) => (badge === undefined ? wrapped(text, LETTERS.narrow) : 1)),
  );
  const entries = log.length === 0 ? 0 : Math.max(2, log.filter(({ label }) => label !== null).length);
  return sum(holdings.map(holdingLines)) + entries + countOf(role ?? term) + texts + (meter === null ? 0 : 2);
}

export function requestLines(request: SceneRequest, letters: number): number {
  const { label, order, outcome, got, notes, meter, anomaly } = request;
  // An icon takes the room of two letters.
  const answer = outcome === null ? '' : ['..', outcome, ...got.map(({ text }) => `.${text}.`)].join(' ');
  const texts = [
    order === null ? label : `1st ${label}`,
    answer,
    anomaly ?? '',
    ...notes.map(({ text }) => text),
  ];
  return FRAME + sum(texts.map((text) => wrapped(text, letters))) + meterLines(meter, letters);
}

/** What a wide picture has under its nodes, besides copies and requests. */
export function footerLines(scene: Scene): number {
  const hasSides = scene.groups.some(({ meter }) => meter !== null);
  return (
    1.5 * (scene.sets?.length ?? 0) + Number(hasSides) + wrapped(summaryOf(scene).join(''), LETTERS.underRow)
  );
}

/** What an upright picture has under its last node. */
export function summaryLines(scene: Scene): number {
  const { sets = [], versions, meter } = scene;
  const table = versions === null ? 0 : 1 + sum(versions.rows.map(({ value }) => valueLines(value)));
  const texts = sum(summaryOf(scene).map((text) => wrapped(text, LETTERS.underList)));
  return texts + Math.min(1, sets.length) + Number(meter?.kind === 'bar') + table;
}

/** A rule in words is for pictures that do not show it at work. */
function summaryOf({ summary, meter, story }: Scene): string[] {
  const hasMessages = story?.steps.some(({ kind }) => kind === 'message') === true;
  const notes = summary.filter(({ isDetail }) => isDetail !== true || !hasMessages);
  return [...notes, ...(meter === null ? [] : [meter])].map(({ text }) => text);
}
