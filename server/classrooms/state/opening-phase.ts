import { isRoundBoard, ROUND_BOARDS, type BoardId } from '#shared/boards/boards.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { Act } from './classroom-state.ts';

/** The phase in which an act's first round opens. After the first act, the students have joined and need no lobby. */
export function openingPhaseOf(board: BoardId, { opensIn }: Act, number: number): Phase {
  const [first = 'lobby', second = first] = isRoundBoard(board) ? ROUND_BOARDS[board].phases : [];
  const skipsLobby = number > 1 && opensIn !== 'lobby';
  return first === 'lobby' && skipsLobby ? second : first;
}
