import type { Move } from '../../../frame/activity.ts';
import type { CanvasContext } from '../sequence.ts';
import { t } from './messages.ts';

/** Decides whether a phone names the other painter of its student's cell. The choice lasts into later rounds. */
export function rivalNamesMove({ canvas, cue }: CanvasContext): Move {
  return canvas.areNamesHidden === true
    ? { label: t('showNames'), press: cue('show-names') }
    : { label: t('hideNames'), press: cue('hide-names') };
}
