import * as v from 'valibot';
import type { Delta } from '#shared/base/delta.ts';
import type { Prediction } from '#shared/boards/canvas/prediction.ts';
import type { Header } from '#shared/engine/header.ts';
import { StepId, type RoundSteps } from '#shared/round/steps.ts';
import type { CanvasView } from './canvas.ts';
import { Count, uncheckedSchema, type ServerEvent } from './event.ts';
import type { QUESTION_EVENT } from './question.ts';
import type { RoundView } from './round.ts';

/** Shows an earlier step of the round on the wall. Null returns to the present. */
export const LookBackCue = v.strictObject({
  kind: v.literal('look-back'),
  act: Count,
  step: v.nullable(StepId),
});
export type LookBackCue = v.InferOutput<typeof LookBackCue>;

/**
 * Outside a lesson: `all` of the round's named steps, the `current` one, the `earlier` ones that the cue `look-back`
 * can show, and the one that is `shown`. Null in the lobby.
 */
export const STEPS_EVENT = {
  roles: ['instructor', 'screen'],
  schema: v.strictObject({ act: Count, steps: v.nullable(uncheckedSchema<RoundSteps>()) }),
} as const satisfies ServerEvent;

/** What the event `canvas` or `round` says of a round. */
export type BoardView = { readonly canvas: CanvasView } | { readonly round: RoundView };

/** A step of the round as it was when it ended. */
export type PastStep = {
  readonly step: StepId;
  readonly view: BoardView;
  /** The round's prediction, if the step showed it. */
  readonly question:
    | (NonNullable<v.InferOutput<typeof QUESTION_EVENT.schema>['question']> & {
        readonly prediction?: Prediction;
      })
    | null;
  readonly header: Header;
  /** The cluster at the virtual time `now`, as a difference from the header's initial state. */
  readonly state: Delta;
  readonly now: number;
};

/**
 * The step that the cue `look-back` has put on the wall, as it was when it ended: the board's `view`, the prediction,
 * and the first cluster as a delta from its initial state. Null while the wall shows the present. All other events keep
 * describing the present.
 */
export const LOOK_BACK_EVENT = {
  roles: ['screen'],
  schema: v.strictObject({ act: Count, past: v.nullable(uncheckedSchema<PastStep>()) }),
} as const satisfies ServerEvent;
