import { READY_SETUPS, type ReadySetup } from '../../../../../shared/canvas/ready-setups.ts';
import { t } from './messages.ts';

/** A round's name, wherever it is shown: “Round 1: Losing the quorum”. */
export function roundTitle(id: ReadySetup['id']): string {
  return t('round', {
    number: READY_SETUPS.findIndex((setup) => setup.id === id) + 1,
    title: roundName(id),
  });
}

/** The title without its number, for a button. */
export function roundName(id: ReadySetup['id']): string {
  return t(`round.${id}`);
}
