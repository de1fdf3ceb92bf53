import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import { nextSetupAfter, type CanvasSetup } from '#shared/boards/canvas/setups.ts';
import { catchUpOf, resultOf } from '#shared/boards/canvas/results.ts';
import { strokesIn, type Stroke } from '#shared/boards/canvas/strokes.ts';
import { verdictOn } from '#shared/boards/canvas/verdict.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';

export type Prompt =
  | 'welcome'
  | 'warmUp'
  | 'warmedUp'
  | 'predict'
  | 'predicted'
  | 'paint'
  | 'keepPainting'
  | 'heal'
  | 'catchUp'
  | 'reveal'
  | 'turnedAway'
  | 'lost'
  | 'disputed'
  | 'harmless'
  | 'choose'
  | 'rule'
  | 'vote'
  | 'voted'
  | 'merging'
  | 'merged'
  | 'comparing'
  | 'comparisonFailed'
  | 'finished';

export type Action =
  | {
      readonly kind:
        | 'start'
        | 'predict'
        | 'cut'
        | 'heal'
        | 'reveal'
        | 'merge'
        | 'vote-rule'
        | 'auto-merge'
        | 'compare';
    }
  | { readonly kind: 'round'; readonly setup: CanvasSetup };

/** What to tell the player, and what the large button does. It has no action while they or the nodes are busy. */
export type CanvasStep = { readonly prompt: Prompt; readonly action: Action | null };

export type GuideFacts = {
  readonly canvas: CanvasView;
  readonly simulation: Simulation;
  readonly situation: ClusterStatus;
  /** The player's node. */
  readonly node: NodeId;
  readonly hasPredicted: boolean;
};

/** From the player's first stroke until the bots have painted their shapes. Virtual milliseconds. */
const PAINTING_MS = 8000;

export function guideStepOf(facts: GuideFacts): CanvasStep {
  const { canvas, simulation, situation, hasPredicted } = facts;
  if (isPartitioned(simulation.world)) return partitionStep(facts);
  switch (canvas.phase) {
    case 'lobby':
      return step('welcome', { kind: 'start' });
    case 'warm-up':
    case 'drop-out':
      return ownStrokes(facts).some(({ answer }) => answer !== 'waiting')
        ? step('warmedUp', { kind: 'predict' })
        : step('warmUp');
    case 'predict':
      return hasPredicted ? step('predicted', { kind: 'cut' }) : step('predict');
    case 'paint':
    case 'catch-up':
      return canvas.phase === 'paint' || catchUpOf(simulation, situation, canvas.picture).state === 'running'
        ? step('catchUp')
        : step('reveal', { kind: 'reveal' });
    case 'reveal':
      return revealStep(facts);
    case 'merge':
      return mergeStep(canvas);
    case 'auto-merge':
      return canvas.cellMerge?.boards.every(({ cellsLeft }) => cellsLeft === 0) === true
        ? step('merged', { kind: 'compare' })
        : step('merging');
    case 'compare':
      if (canvas.comparison === 'failed') return step('comparisonFailed', { kind: 'compare' });
      return step(canvas.comparison === null ? 'comparing' : 'finished');
  }
}

function step(prompt: Prompt, action: Action | null = null): CanvasStep {
  return { prompt, action };
}

function ownStrokes({ canvas, simulation, node }: GuideFacts): Stroke[] {
  return strokesIn(simulation.world.operations, canvas.picture).filter(
    ({ operation }) => operation.node === node,
  );
}

/** The heal waits for an answer and for the other side, or the round would show nothing. */
function partitionStep(facts: GuideFacts): CanvasStep {
  const { canvas, simulation } = facts;
  const [first] = ownStrokes(facts);
  if (first === undefined) return step('paint');
  const isDone =
    first.answer !== 'waiting' &&
    simulation.now >= first.operation.invoked + PAINTING_MS &&
    strokesIn(simulation.world.operations, canvas.picture).some(({ group }) => group !== first.group);
  return isDone ? step('heal', { kind: 'heal' }) : step('keepPainting');
}

function revealStep({ canvas, simulation }: GuideFacts): CanvasStep {
  const setup = nextSetupAfter(simulation.header);
  const next: Action = setup === null ? { kind: 'compare' } : { kind: 'round', setup };
  switch (verdictOn(resultOf(simulation, canvas.picture), simulation).kind) {
    case 'errors':
      return step('turnedAway', next);
    case 'lost':
      return step('lost', next);
    case 'disputed':
      return step('disputed', { kind: 'merge' });
    default:
      return step('harmless', { kind: 'predict' });
  }
}

function mergeStep({ cellMerge, votes }: CanvasView): CanvasStep {
  const [board] = cellMerge?.boards ?? [];
  if (board === undefined || board.pairs.open > 0) return step('choose');
  if (board.cellsLeft === 0) return step('merged', { kind: 'compare' });
  const vote = votes.find(({ about }) => about === 'merge-rule');
  if (vote === undefined) return step('rule', { kind: 'vote-rule' });
  return vote.answered?.count === 0 ? step('vote') : step('voted', { kind: 'auto-merge' });
}

/** Whether the class is waiting for the player to do something on their phone. */
export function isPlayersTurn(prompt: Prompt): boolean {
  return ['warmUp', 'predict', 'paint', 'keepPainting', 'choose', 'vote'].includes(prompt);
}
