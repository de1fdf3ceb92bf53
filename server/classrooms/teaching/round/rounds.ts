import { faultKindOf } from '#shared/analysis/network/account.ts';
import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { isRevealed, PHASES, type Phase, type PhaseMove } from '#shared/round/phases.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { RequestResult } from '../../../clusters/recording/request-result.ts';
import type { CurrentAct } from '../../acts/current-act.ts';
import type { ActHistory } from '../../state/act-history.ts';
import type { Act } from '../../state/classroom-state.ts';
import { CATCHING_UP, NOT_REVEALED, OTHER_ACT, ROUND_NOT_PLAYED, STILL_PARTITIONED } from './refusals.ts';

type PhasedRound = { readonly phase: Phase; readonly hadCrash?: boolean | undefined };

/** How a board's rounds are stored, and what the table of phases leaves to it. */
export interface RoundRules<R extends PhasedRound> {
  /** The act's round, or the one with which it opens. */
  read(act: Act): R;
  write(round: R, before: R, act: Act): Partial<Act>;
  /** Goes to a phase before the reveal, usually in a new round. */
  begin(round: R, phase: R['phase']): R;
  /** Whether a cut calls `begin`. Otherwise the table of phases decides. */
  beginsAtCut(round: R): boolean;
  isCatchingUp(round: R): boolean;
}

/** Owns the phase of a class's round, on any board. Asynchronous methods throw StoreError. */
export class Rounds<R extends PhasedRound> {
  readonly #history: ActHistory;
  readonly #act: CurrentAct;
  readonly #rules: RoundRules<R>;

  constructor(history: ActHistory, act: CurrentAct, rules: RoundRules<R>) {
    this.#history = history;
    this.#act = act;
    this.#rules = rules;
  }

  get isCut(): boolean {
    return this.#act.clusters.some(({ sequencer }) => isPartitioned(sequencer.simulation.world));
  }

  /** Whether the class is waiting for the reveal after a heal. */
  get isCatchingUp(): boolean {
    const round = this.#afterNetwork(this.#rules.read(this.#history.current));
    return round.phase === 'catch-up' && this.#rules.isCatchingUp(round);
  }

  /** Brings the round in line with the network, however it was cut or healed. `isNew`: it has to be stored anyway. */
  async reconcile(isNew: boolean): Promise<void> {
    const round = this.#rules.read(this.#history.current);
    if (isNew || this.#afterNetwork(round) !== round) await this.change((now) => this.#afterNetwork(now));
  }

  afterMove(round: R, move: PhaseMove & R['phase']): R | Refusal {
    if (move === 'reveal' && isRevealed(round.phase)) return round;
    const { phase, hadCrash } = move === 'reveal' ? this.#afterNetwork(round) : round;
    // No heal ends a round of crashes alone, so this move does. It may have to be repeated after the catch-up.
    if (move === 'reveal' && phase === 'warm-up' && hadCrash === true)
      return { ...round, hadCrash, phase: this.#rules.isCatchingUp(round) ? 'catch-up' : move };
    if (!PHASES[phase].moves.includes(move)) return move === 'reveal' ? ROUND_NOT_PLAYED : NOT_REVEALED;
    if (move === 'reveal' && this.#rules.isCatchingUp(round)) return CATCHING_UP;
    if (isRevealed(move)) return { ...round, phase: move };
    if (!this.isCut) return this.#rules.begin(withoutCrash(round), move);
    return move === 'warm-up' ? this.#rules.begin(withoutCrash(round), 'paint') : STILL_PARTITIONED;
  }

  /** Runs inside the file's write queue, so whatever is acknowledged is also stored. */
  async change(transition: (round: R) => R | Refusal): Promise<RequestResult<object>> {
    const { id } = this.#act.first.cluster;
    let result: RequestResult<object> = { ok: true };
    await this.#history.changeCurrent((act) => {
      const before = act.clusters.includes(id) ? this.#rules.read(act) : null;
      const next = before === null ? OTHER_ACT : transition(before);
      if (!('ok' in next)) return this.#rules.write(next, before ?? next, act);
      result = next;
      return {};
    });
    return result;
  }

  #afterNetwork(round: R): R {
    const { isCut } = this;
    if (isCut && this.#rules.beginsAtCut(round)) return this.#rules.begin(withoutCrash(round), 'paint');
    const phase = PHASES[round.phase][isCut ? 'afterCut' : 'afterHeal'];
    if (phase !== undefined) return { ...withoutCrash(round), phase };
    const isFirstCrash =
      round.phase === 'warm-up' &&
      round.hadCrash !== true &&
      this.#act.clusters.some(({ sequencer }) => faultKindOf(sequencer.simulation.world).hasCrashes);
    return isFirstCrash ? { ...round, hadCrash: true } : round;
  }
}

function withoutCrash<R extends PhasedRound>({ hadCrash: _, ...round }: R): R {
  return round as R;
}
