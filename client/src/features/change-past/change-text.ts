import type { Side } from '#shared/sim/command.ts';
import type { ChangeOutcome, RunOutcome } from '#shared/what-if/compare-runs.ts';
import {
  ERROR_PARTS,
  FIGURES,
  HEAL_HARMS,
  isErrorPart,
  isHarm,
  type ErrorPart,
  type Figure,
  type HarmFigure,
} from '#shared/what-if/counters.ts';
import type { Edit, Link, Problem } from '#shared/what-if/edit.ts';
import { nodesLabel } from '#client/src/diagrams/stage/live/nodes-label.ts';
import { capitalize } from '#client/src/text/format.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { policyName } from '../boards/canvas/comparison/comparison-text.ts';
import { shortSystemTitle } from '../cluster-setup/short-system-title.ts';
import type { FrameHeadlineText } from '../frame/frame-headline.ts';
import { t } from './messages.ts';

/** Why there is no result: the edits' own problem, a stopped simulation, or a worker that failed. */
export type Setback = Problem | { readonly kind: 'stopped' | 'failed' };

/** These are shown only if one of the runs has any. */
const RARE_FIGURES: readonly Figure[] = ['anomalies', 'disputedCells', 'conflicts', 'waited'];

export function problemText(setback: Setback): string {
  if ('node' in setback) return t(`problem.${setback.kind}`, setback);
  return setback.kind === 'settings' ? t('problem.settings', setback) : t(`problem.${setback.kind}`);
}

/** On the canvas, the class knows a system by its rule. */
export function systemName({ id, title, otherTitles }: RunOutcome['system'], isCanvas: boolean): string {
  if (otherTitles !== undefined) return formatList([title, ...otherTitles].map(shortSystemTitle));
  const isKnownByRule = isCanvas && id !== 'primary-replica';
  const name = shortSystemTitle(title);
  // A product's name, such as etcd, keeps its own spelling.
  return (isKnownByRule ? policyName(id) : null) ?? (title.startsWith(name) ? name : capitalize(name));
}

export function linkNames([a, b]: Readonly<Link>): { a: string; b: string } {
  const nameOf = (side: Side): string => ('group' in side ? side.group : nodesLabel(side.nodes));
  return { a: nameOf(a), b: nameOf(b) };
}

export function wholeSeconds(ms: number): number {
  return Math.max(1, Math.round(ms / 1000));
}

export function figureLabel(figure: Row, count: number): string {
  const isPlain =
    isErrorPart(figure) ||
    figure === 'lostStrokes' ||
    figure === 'errors' ||
    figure === 'waited' ||
    figure === 'taken' ||
    figure === 'served';
  return isPlain ? t(`figure.${figure}`) : t(`figure.${figure}`, { count });
}

/** A line of a run's totals. */
export type Row = Figure | ErrorPart;

/** Requests that were not served are listed by what became of them, if there are any. */
export function rowsOf(outcome: ChangeOutcome): Row[] {
  const { original, changed } = outcome;
  const parts = ERROR_PARTS.filter((part) => original.errorParts[part] + changed.errorParts[part] > 0);
  return shownFigures(outcome).flatMap<Row>((figure) =>
    figure === 'errors' && parts.length > 0 ? parts : figure,
  );
}

function shownFigures({ original, changed, wasLeftInCut }: ChangeOutcome): Figure[] {
  return FIGURES.filter((figure) => {
    const [before, after] = [original.figures[figure], changed.figures[figure]];
    if (before === undefined && after === undefined) return false;
    // After a heal, the lost strokes and disputed cells say what became of those promises.
    if (figure === 'promisedTwice') return wasLeftInCut;
    return (before ?? 0) + (after ?? 0) > 0 || !RARE_FIGURES.includes(figure);
  });
}

/** Leads with the worst harm whose total differs. If another moves the opposite way, the next sentence says so. */
export function headlineOf(outcome: ChangeOutcome): FrameHeadlineText {
  const change = changeName(outcome);
  const { original, changed, wasLeftInCut } = outcome;
  const harms = shownFigures(outcome)
    .filter(isHarm)
    .filter((figure) => original.figures[figure] !== undefined)
    .map((figure) => totalsOf(outcome, figure));
  const [lead, ...others] = harms.filter(({ count, before }) => count !== before);
  const opposite = others.find(
    (other) =>
      other.count > other.before !== (lead && lead.count > lead.before) && isOwnChange(outcome, other.figure),
  );
  const sentences = [
    opposite && t('tradeOff', { ...opposite, figure: figureLabel(opposite.figure, opposite.count) }),
    wasLeftInCut && t('leftInCut'),
    outcome.wasRepaired && t('repaired'),
    outcome.recording === null && t('replaced'),
    t('caveat'),
  ];
  const detail = joinSentences(...sentences);
  for (const figure of HEAL_HARMS) {
    const count = changed.figures[figure] ?? 0;
    if (original.figures[figure] === undefined && count > 0)
      return { text: t(`afterHeal.${figure}`, { change, count }), detail };
  }
  if (lead !== undefined) return { text: t(`effect.${lead.figure}`, { ...lead, change }), detail };
  const isHarmless = harms.every(({ before }) => before === 0);
  return { text: t(isHarmless ? 'effect.harmless' : 'effect.same', { change }), detail };
}

function totalsOf({ original, changed }: ChangeOutcome, figure: HarmFigure) {
  return { figure, count: changed.figures[figure] ?? 0, before: original.figures[figure] ?? 0 };
}

/**
 * A stroke that waits and then fails counts only as an error. If it now waits and succeeds, or the other way round, the
 * number of waits changes although nobody waits more or less.
 */
function isOwnChange(outcome: ChangeOutcome, figure: HarmFigure): boolean {
  if (figure !== 'waited') return true;
  const [waited, errors] = [totalsOf(outcome, 'waited'), totalsOf(outcome, 'errors')];
  const waitedChange = waited.count - waited.before;
  return Math.sign(waitedChange + errors.count - errors.before) === Math.sign(waitedChange);
}

/** The subject of the headline. */
function changeName(outcome: ChangeOutcome): string {
  const { edits, original, changed } = outcome;
  const [edit] = edits;
  if (edit === undefined || edits.length > 1) return t('change.other');
  switch (edit.kind) {
    case 'cut':
    case 'heal':
      return linkChangeName(edit, outcome);
    case 'crash':
    case 'restart':
    case 'isolate':
      return t(`change.${edit.kind}`, edit);
    case 'system':
      return changed.system.id === original.system.id
        ? t('change.other')
        : t('change.system', { system: systemName(changed.system, changed.painting !== undefined) });
    case 'rule':
      return t('change.rule');
    default:
      return t('change.other');
  }
}

/** “Earlier” is said only of a heal that ends a partition which the class healed too. */
function linkChangeName(edit: Extract<Edit, { link: unknown }>, outcome: ChangeOutcome): string {
  const { original, changed, span } = outcome;
  if (edit.kind === 'cut') return t('change.cut', linkNames(edit.link));
  const { at } = edit;
  const recorded = original.cuts.find(({ until }) => until > at);
  const isWhole = changed.cuts.some(({ until }) => until === at);
  if (recorded !== undefined && recorded.until < span.until && isWhole)
    return t('change.healEarlier', { seconds: wholeSeconds(recorded.until - at) });
  return edit.link === null ? t('change.heal') : t('change.healLink', linkNames(edit.link));
}
