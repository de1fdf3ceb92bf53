import { pairOf, withChoice } from '#shared/boards/canvas/merge/choices.ts';
import { rivalOf } from '#shared/boards/canvas/merge/disputes.ts';
import type { Dispute, MergeStep, Ruling } from '#shared/boards/canvas/merge/model.ts';
import { rulingOf } from '#shared/boards/canvas/merge/rules.ts';
import type { PictureResult } from '#shared/boards/canvas/results.ts';
import { isMerging, type CanvasRound } from '#shared/boards/canvas/round.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { ClientPayload } from '#shared/wire/events.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Student } from '../../board.ts';
import type { CanvasContext, CanvasRounds } from '../canvas-rounds.ts';
import { CELL_DECIDED, CHOOSING_OVER, NO_SUCH_VERSION, NOT_MERGING, NOT_YOUR_CELL } from '../refusals.ts';
import { ClusterMerge } from './cluster-merge.ts';
import { MergeState } from './merge-state.ts';
import { RuleVote } from './rule-vote.ts';

export interface CellMergeDeps extends Pick<CanvasContext, 'stored' | 'polls'> {
  readonly rounds: CanvasRounds;
  readonly clock: Clock;
  readonly resultIn: (cluster: Cluster, round: CanvasRound) => PictureResult;
}

type Choice = ClientPayload<'merge-cell'>;

/** How a class merges a picture: rivals choose in pairs, the class votes on a rule, and the rule settles the rest. */
export class CellMerges {
  readonly #deps: CellMergeDeps;
  readonly #state: MergeState;
  readonly #vote: RuleVote;
  readonly #clusters = new WeakMap<Cluster, ClusterMerge>();
  #closingVote: Promise<void> | null = null;

  constructor(deps: CellMergeDeps) {
    this.#deps = deps;
    this.#state = new MergeState(deps.stored.history);
    this.#vote = new RuleVote(deps.stored.questions, deps.polls);
  }

  get ruling(): Ruling | null {
    return this.#state.ruling;
  }

  stepOf({ picture }: CanvasRound): MergeStep {
    if (this.ruling !== null) return 'rule';
    return this.#vote.hasBegun(picture.number) ? 'vote' : 'pairs';
  }

  /** Null until the class has begun to merge the picture. */
  mergeIn(cluster: Cluster, { picture }: CanvasRound): ClusterMerge | null {
    if (this.#state.disputesIn(cluster.id) === null) return null;
    const known = this.#clusters.get(cluster);
    return known?.picture.number === picture.number ? known : this.#createMerge(cluster, picture);
  }

  /** Call it before the phase `merge` is stored, so that no screen shows that phase without its pairs. Throws StoreError. */
  async beginPairs(cluster: Cluster, round: CanvasRound): Promise<void> {
    if (isRevealed(round.phase) && this.mergeIn(cluster, round) === null)
      await this.#createMerge(cluster, round.picture).findDisputes(
        this.#deps.resultIn(cluster, round),
        'pairs',
      );
  }

  /** Stores what the phase calls for: the pairs, or the result of the vote. Throws StoreError. */
  async prepare(cluster: Cluster, round: CanvasRound): Promise<void> {
    if (!isMerging(round.phase)) return;
    const merge = this.mergeIn(cluster, round) ?? this.#createMerge(cluster, round.picture);
    await merge.findDisputes(
      this.#deps.resultIn(cluster, round),
      this.#takesChoices(round) ? 'pairs' : 'rule',
    );
    if (round.phase === 'auto-merge' && this.ruling === null)
      await (this.#closingVote ??= this.#closeVote(round.picture.number).finally(
        () => (this.#closingVote = null),
      ));
  }

  /** Call it with each new result. What has been chosen is carried out even after the class has moved on. */
  async advance(cluster: Cluster, round: CanvasRound): Promise<void> {
    await Promise.all([
      this.prepare(cluster, round),
      this.mergeIn(cluster, round)?.advance(this.#deps.resultIn(cluster, round), this.#takesChoices(round)),
    ]);
  }

  /** Throws StoreError. */
  async openVote(round: CanvasRound, picture: number): Promise<RequestResult<object>> {
    if (!isMerging(round.phase) || round.picture.number !== picture)
      return refusal('refused', 'start merging first', 'not-merging');
    if (round.phase === 'merge' && this.ruling === null) return this.#vote.open(picture);
    return this.#vote.hasBegun(picture)
      ? { ok: true }
      : refusal('refused', 'a rule is already being applied', 'rule-decided');
  }

  /** A choice can be changed until the pair's choices are final. Its retry is always acknowledged. Throws StoreError. */
  async choose({ cluster, person }: Student, choice: Choice): Promise<RequestResult<object>> {
    const round = this.#deps.rounds.current;
    if (round?.picture.number !== choice.picture) return NOT_MERGING;
    // Just after a restart, no tick may have paired the painters yet.
    if (this.#state.disputesIn(cluster.id) === null) await this.prepare(cluster, round);
    const merge = this.mergeIn(cluster, round);
    if (merge === null) return NOT_MERGING;
    // A refusal costs no write. It is checked again in the queue, where the pair may have been closed since.
    let refused = checkChoice(merge.disputes, person, choice, this.#takesChoices(round));
    if (refused !== null) return refused;
    refused = NOT_MERGING;
    await this.#state.changeDisputes(choice.picture, cluster.id, (disputes, { ruling }) => {
      refused = checkChoice(disputes, person, choice, ruling === undefined);
      if (refused !== null) return disputes;
      return disputes.map((one) => (one.cell === choice.cell ? withChoice(one, person, choice.keep) : one));
    });
    return refused ?? { ok: true };
  }

  #takesChoices(round: CanvasRound): boolean {
    return round.phase === 'merge' && this.stepOf(round) === 'pairs';
  }

  #createMerge(cluster: Cluster, picture: CanvasRound['picture']): ClusterMerge {
    const { stored, clock } = this.#deps;
    const merge = new ClusterMerge(cluster, picture, { state: this.#state, roster: stored.roster, clock });
    this.#clusters.set(cluster, merge);
    return merge;
  }

  async #closeVote(picture: number): Promise<void> {
    await this.#state.setRuling(picture, rulingOf(await this.#vote.close(picture)));
  }
}

function checkChoice(
  disputes: readonly Dispute[],
  person: PersonId,
  { cell, keep }: Choice,
  takesChoices: boolean,
): Refusal | null {
  const atCell = disputes.filter((dispute) => dispute.cell === cell);
  const pair = pairOf(atCell, person);
  if (pair === undefined) return NOT_YOUR_CELL;
  if (!pair.rivals.some(({ value }) => value === keep)) return NO_SUCH_VERSION;
  if (rivalOf(pair, person)?.choice === keep) return null;
  if (pair.stage !== 'choosing') return CELL_DECIDED;
  return takesChoices ? null : CHOOSING_OVER;
}
