import type { ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { RoundCue } from '#shared/wire/round.ts';
import type { MessagePart } from '../../../text/message-types.ts';
import { cutPairs } from '../../console/groups/groups.ts';
import type { ClusterConsole } from '../../console/state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** Identifies this page's requests to the console's state. */
export const CONTROL = 'guide';

/** `perform` resolves to whether the class accepted it. */
export type GuideAction = { readonly label: string; readonly perform: () => Promise<boolean> };

/** What to tell the player. `next`: what the large button does, or whom the round waits for. */
export type GuideStep = {
  readonly prompt: readonly MessagePart[];
  readonly next: GuideAction | 'player' | 'nodes' | 'finished';
  /** After the round has finished: what the player can still do in it. */
  readonly further?: GuideAction;
};

export type GuideContext = {
  readonly cluster: ClusterConsole;
  readonly simulation: Simulation;
  readonly situation: ClusterStatus;
  /** The player's node. */
  readonly node: NodeId;
};

/** Leads one person through a board. A step follows from the class's state alone, so it survives a reload. */
export type Guide = (context: GuideContext) => GuideStep | null;

export function networkAction({ commands }: ClusterConsole, move: 'cut' | 'heal'): GuideAction {
  const perform = (): Promise<boolean> =>
    move === 'cut'
      ? commands.send(CONTROL, ...cutPairs([['A', 'B']], false))
      : commands.send(CONTROL, { kind: 'heal', between: null });
  return { label: t(move), perform };
}

export function roundAction(
  { classroom }: ClusterConsole,
  label: string,
  move: RoundCue['move'],
): GuideAction {
  return { label, perform: () => classroom.cues.round(move, classroom.round?.number ?? 0) };
}
