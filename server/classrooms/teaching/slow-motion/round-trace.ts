import { BOARDS } from '#shared/boards/boards.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { BoardDeps } from '../round/board.ts';
import { isSlowToReplay } from '../round/round-replays.ts';
import type { Rounds } from '../round/rounds.ts';
import { JourneySource } from './journey-source.ts';

type Deps = Pick<BoardDeps, 'act' | 'store' | 'jobs' | 'clock'>;

/**
 * Traces a large class's round from the heal on, and frees that trace when the class moves on.
 *
 * The trace cannot start before all requests are known, because it watches a node only for the keys that the node
 * will ask for. Its journeys equal those of a replay for one request.
 */
export class RoundTrace {
  readonly #deps: Deps;
  /** The source that has a session, and the ID of its round. */
  #open: { readonly id: string; readonly source: JourneySource } | null = null;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  get isOpen(): boolean {
    return this.#open !== null;
  }

  /** Where a round's journeys in one cluster come from. It begins a trace if one is worth it. */
  sourceFor(id: string, cluster: Cluster, from: number): JourneySource {
    const open = this.#open;
    if (open?.id === id && open.source.cluster === cluster && open.source.from === from) return open.source;
    const hasSession = this.#isWorthTracing;
    const source = new JourneySource(this.#deps, cluster, from, { hasSession });
    if (hasSession) {
      this.#close();
      this.#open = { id, source };
    }
    return source;
  }

  /** Call it on each tick. Throws StoreError, and what `Jobs.run` throws. */
  async update(rounds: Rounds | null): Promise<void> {
    if (rounds === null || !hasAllRequests(rounds)) return this.#close();
    const [id, round] = [roundIdOf(rounds), rounds.current];
    if (this.#open?.id !== id) this.#close();
    if (isRevealed(round.phase) || !this.#isWorthTracing) return;
    const { cluster } = this.#deps.act.first;
    const source =
      this.#open?.source ?? this.sourceFor(id, cluster, rounds.board.spanOf(round, cluster).from);
    await source.traceAhead();
  }

  /** A trace takes a thread, of which a class with several clusters would need too many. */
  get #isWorthTracing(): boolean {
    const { act } = this.#deps;
    return act.clusters.length === 1 && isSlowToReplay(act.first.cluster);
  }

  #close(): void {
    this.#open?.source.close();
    this.#open = null;
  }
}

export function roundIdOf({ act, current }: Rounds): string {
  return `${act} ${current.number}`;
}

/** In free play, requests go on until the reveal. */
function hasAllRequests({ current: { phase, board } }: Rounds): boolean {
  return isRevealed(phase) || (phase === 'catch-up' && BOARDS[board].isGuided);
}
