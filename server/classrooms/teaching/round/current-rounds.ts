import { boardOf } from '#shared/boards/setups.ts';
import type { BoardDeps } from './board.ts';
import { moduleOf } from './boards.ts';
import { Rounds } from './rounds.ts';

/** Null in a lesson, and while one act replaces another. */
export type CurrentRounds = () => Rounds | null;

/** Gives each act a host for its rounds, on first use. */
export function currentRounds(deps: BoardDeps): CurrentRounds {
  let last: { readonly act: number; readonly rounds: Rounds | null } | null = null;
  return () => {
    const { number, current } = deps.stored.history;
    if (last?.act === number) return last.rounds;
    if (!current.clusters.includes(deps.act.first.cluster.id)) return null;
    last?.rounds?.board.close?.();
    const headers = deps.act.clusters.map(({ sequencer }) => sequencer.simulation.header);
    const board = boardOf(current.setup, headers);
    last = { act: number, rounds: current.lesson === null ? new Rounds(deps, board, moduleOf(board)) : null };
    return last.rounds;
  };
}
