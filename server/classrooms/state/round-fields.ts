import { isRoundBoard } from '#shared/boards/boards.ts';
import { canvasOf, fromCanvasRound } from '#shared/boards/canvas/stored.ts';
import { findSetup } from '#shared/boards/setups.ts';
import { isOnRoundBoard, type Round } from '#shared/boards/stored-round.ts';
import type { Version5 } from './file-versions.ts';

/* The canvas was released before the other boards, so the file keeps its rounds in a field of their own. */

type StoredAct = Version5['acts'][number];

export function readRound({ setup, round, canvas }: StoredAct): Round | undefined {
  const board = findSetup(setup)?.board ?? 'canvas';
  return round ?? (canvas === undefined || isRoundBoard(board) ? undefined : fromCanvasRound(board, canvas));
}

export function roundFields(round: Round | undefined): Pick<StoredAct, 'round' | 'canvas'> {
  if (round === undefined) return {};
  return isOnRoundBoard(round) ? { round } : { canvas: canvasOf({ round }) };
}
