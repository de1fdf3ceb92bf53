import { isCanvasBoard, type CanvasBoardId } from '../boards.ts';
import type { Round } from '../stored-round.ts';
import type { CanvasRound } from './round.ts';

/** The canvas's released shape, as a round like any other. Its number is the picture's. */
export function fromCanvasRound(
  board: CanvasBoardId,
  { phase, picture, hasBots, hadCrash, ...state }: CanvasRound,
): Round<CanvasBoardId> {
  const { number, size } = picture;
  return { board, number, phase, hasBots, ...(hadCrash && { hadCrash }), state: { ...state, size } };
}

export function toCanvasRound(round: Round<CanvasBoardId>): CanvasRound {
  const { number, phase, hasBots, hadCrash } = round;
  const { size, budget, isHidden, ...state } = round.state;
  // No move or network change leads the canvas to `design`.
  const common = { phase: phase as CanvasRound['phase'], picture: { number, size } };
  return { ...common, budget, isHidden, hasBots, ...state, ...(hadCrash && { hadCrash }) };
}

function isOnCanvas(round: Round): round is Round<CanvasBoardId> {
  return isCanvasBoard(round.board);
}

/** An act's round, if it is played on a canvas. */
export function canvasOf({ round }: { readonly round?: Round | undefined }): CanvasRound | undefined {
  return round !== undefined && isOnCanvas(round) ? toCanvasRound(round) : undefined;
}
