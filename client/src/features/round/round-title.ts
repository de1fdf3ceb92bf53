import type { SetupId } from '#shared/boards/boards.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { t } from './messages.ts';

/** A round's name, wherever it is shown. Those of the live class are numbered: “Round 1: Losing the quorum”. */
export function roundTitle(id: SetupId): string {
  const number = CANVAS_SETUPS.findIndex((setup) => setup.id === id) + 1;
  return number === 0 ? roundName(id) : t('round', { number, title: roundName(id) });
}

/** The title without its number, for a button. */
export function roundName(id: SetupId): string {
  return t(`round.${id}`);
}
