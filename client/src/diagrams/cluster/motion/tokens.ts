import type { HopKind } from './message-sampler.ts';

/** How a kind of message looks, on the canvas and in the key. Colours are CSS variables, or the group's own. */
export type Token = {
  /** In em. */
  readonly radius: number;
  readonly fill: string;
  readonly stroke: string;
  /** A path on the token, whose radius is 10. */
  readonly sign?: string;
};

export const GROUP_COLOUR = '--group';

const GOLD = { fill: '--leader', stroke: '--on-leader' };

export const TOKENS: Readonly<Record<HopKind, Token>> = {
  data: { radius: 0.42, fill: GROUP_COLOUR, stroke: '--surface' },
  query: { radius: 0.32, fill: '--surface', stroke: GROUP_COLOUR },
  'vote-request': { radius: 0.34, ...GOLD },
  vote: { radius: 0.28, ...GOLD },
  refusal: { radius: 0.3, fill: '--fail', stroke: '--surface', sign: 'M-4 -4L4 4M4 -4L-4 4' },
  ack: { radius: 0.3, fill: '--ink-soft', stroke: '--surface', sign: 'M-5 0L-1.5 4L5 -4' },
  background: { radius: 0.13, fill: '--line-strong', stroke: '--line-strong' },
};

/** Such a token has the shape of its group, and any other is round. */
export function isOfGroup({ fill, stroke }: Token): boolean {
  return fill === GROUP_COLOUR || stroke === GROUP_COLOUR;
}
