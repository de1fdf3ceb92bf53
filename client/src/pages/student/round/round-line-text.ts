import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { WhatIfId } from '#shared/round/what-ifs.ts';
import { roundTitle } from '#client/src/features/round/round-title.ts';
import { whatIfTitle } from '#client/src/features/round/what-if-text.ts';
import { clockTime, paceText, shortTitle } from '#client/src/text/format.ts';
import type { StudentState } from '../state/student-state.svelte.ts';
import { t } from './messages.ts';

export type RoundLineView = {
  readonly phase: Phase;
  readonly isHidden?: boolean;
  readonly paintingSteps?: PaintingSteps;
  readonly whatIf?: { readonly id: WhatIfId };
};

/** What the teacher has done to time or to the picture; null if nothing. */
export function noticeOf({ seat, pastView, ended }: StudentState, view: RoundLineView): string | null {
  const { held = false, pacePerMille = 1000 } = seat.summary ?? {};
  if (ended) return null;
  if (pastView.shown !== null) return t('notice.past', { time: clockTime(pastView.shown.at) });
  if (held) return t('notice.held');
  if (view.isHidden === true) return t('notice.hidden');
  return pacePerMille === 1000 ? null : t('notice.pace', { pace: paceText(pacePerMille) });
}

/** Outside the ready set-ups, the title is the system's name, which is English. */
export function titleOf(
  { seat: { nodeView }, playing }: StudentState,
  view: RoundLineView,
): { readonly text: string; readonly lang?: 'en' } {
  if (nodeView === null) return { text: '' };
  const { system, workload } = nodeView;
  const setup = playing?.setup ?? canvasSetupOf({ system: system.id, workload: workload.id })?.id;
  if (setup === undefined) return { text: shortTitle(system.title), lang: 'en' };
  const { id = 'again' } = view.whatIf ?? {};
  return { text: id === 'again' ? roundTitle(setup, view.paintingSteps) : whatIfTitle(id) };
}
