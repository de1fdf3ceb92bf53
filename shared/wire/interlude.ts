import * as v from 'valibot';

/**
 * What the class's plan has on the wall and the phones in place of a round or a lesson: the teacher's slides, whose
 * title may be empty, or a lobby that is only there for joining. A question takes its place while it is shown.
 */
export const Interlude = v.variant('kind', [
  v.strictObject({ kind: v.literal('slides'), title: v.string() }),
  v.strictObject({ kind: v.literal('lobby') }),
]);
export type Interlude = v.InferOutput<typeof Interlude>;
