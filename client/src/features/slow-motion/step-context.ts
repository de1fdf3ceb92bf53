import type { Journey, JourneyStep } from '#shared/analysis/journey/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** What is needed to put one step into words. */
export type Context = {
  readonly journey: Journey;
  readonly step: JourneyStep;
  readonly before: JourneyStep | undefined;
  readonly nameOf: (node: NodeId) => string;
};

/** More nodes are not named one by one. */
export const NAMES_MAX = 4;

/** Joins the sentences that are there. */
export function join(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter((sentence) => typeof sentence === 'string' && sentence !== '').join(' ');
}
