import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { shopCatchUpOf } from '#shared/boards/shop/copies.ts';
import { DEFAULT_COSTS } from '#shared/boards/shop/costs.ts';
import {
  botDesign,
  byFeature,
  choosersOf,
  DESIGNS,
  FEATURES,
  indexOfDesign,
  isComplete,
  tallyDesigns,
  type Draft,
} from '#shared/boards/shop/design.ts';
import { ownErrandOf } from '#shared/boards/shop/errands.ts';
import {
  ShopMove,
  type DesignVote,
  type OwnShopView,
  type ShopRecord,
  type ShopState,
  type ShopView,
} from '#shared/boards/shop/model.ts';
import { ShopRequest } from '#shared/boards/shop/request.ts';
import { cardsOf, tripFor, type Trip } from '#shared/boards/shop/trip.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import { studentNodesOf } from '#shared/round/class-size.ts';
import { isRevealed, takesRequests } from '#shared/round/phases.ts';
import type { StepId } from '#shared/round/steps.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import { entriesOf } from '#server/clusters/cluster-recording.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { paintingGroups } from '../../../seating/painting-groups.ts';
import { earlierVoteOf, senderOf } from '../../../state/own-records.ts';
import type { BoardContext, BoardModule, Opening, ServerBoard, Student } from '../board.ts';
import { RegroupingLog } from '../regrouping-log.ts';
import { storedStory } from '../stored-story.ts';
import { allChoices, choicesOf, designOf, withChoices } from './designs.ts';
import {
  currentRecord,
  lacksComparison,
  ownPartOf,
  previousRevealOf,
  shopStory,
  withComparison,
  withRecord,
} from './records.ts';
import { NOT_DESIGNING, ONLY_ERRANDS, SHOP_CLOSED } from './refusals.ts';
import { ShopBots } from './shop-bots.ts';
import { Shoppers } from './shoppers.ts';
import { startOfTrip, TripReplays } from './trip-replays.ts';

type ShopRound = Round<'shop'>;

/** What the server keeps in memory for the trip that is open. */
type TripParts = { readonly shoppers: Shoppers; readonly bots: ShopBots };

/** Phones get answers from their own replicas, so the views that repeat them can wait. Real milliseconds. */
const ANSWERS_EVERY_MS = { min: 250, perStudent: 5 };

/** The shop during one act, which has one cluster. Asynchronous methods throw StoreError and OutcomeUnknown. */
class ShopBoard implements ServerBoard<'shop'> {
  readonly #context: BoardContext<'shop'>;
  readonly #cluster: Cluster;
  readonly #regroupings: RegroupingLog;
  #parts: TripParts | null = null;
  /** By trip: the open one, and earlier ones whose comparison is still to come. */
  readonly #replays = new Map<number, TripReplays>();
  #isStoringComparison = false;
  #published = { answers: 0, dueAt: -Infinity };

  constructor(context: BoardContext<'shop'>) {
    this.#context = context;
    this.#cluster = context.act.first.cluster;
    this.#regroupings = new RegroupingLog(context, this.#cluster);
  }

  open(): Opening<'shop'> {
    // A shop that restarts before it has opened, to give everybody a node, keeps its designs.
    const before = this.#context.stored.history.all.at(-2)?.round?.state;
    if (before !== undefined && 'trips' in before && before.trips === 0) return { state: before };
    const overruled = byFeature(() => null);
    return { state: { designs: {}, overruled, costs: DEFAULT_COSTS, trips: 0, opened: null, records: [] } };
  }

  usualSteps(): readonly StepId[] {
    return ['design', 'warm-up', 'cut', 'heal', 'result', 'compare'];
  }

  enter(round: ShopRound, before: ShopRound): ShopState {
    const { phase, number, state } = round;
    if (phase === 'design') return { ...state, opened: null };
    // A second partition before the reveal continues the trip.
    const isContinued = phase === 'paint' && before.phase === 'catch-up' && before.number === number;
    if (takesRequests(phase) && !isContinued) return this.#withNewTrip(round);
    if (!isRevealed(phase) || state.opened === null) return state;
    const { trip } = state.opened;
    const { design, alternatives } = this.#replaysOf(state, trip);
    const { simulation } = this.#cluster.sequencer;
    const revealed = withRecord(state, simulation, this.#partsOf(trip).shoppers.log.all, design.result);
    return alternatives.result === null
      ? revealed
      : withComparison(revealed, trip.number, alternatives.result);
  }

  /** The reveal waits for the replays of the class's own design, and is stored with them. */
  isCatchingUp({ state }: ShopRound): boolean {
    const { opened } = state;
    if (opened === null) return false;
    if (this.#replaysOf(state, opened.trip).design.isPending) return true;
    return shopCatchUpOf(this.#cluster.sequencer.simulation, opened.trip).state === 'running';
  }

  async move({ number }: ShopRound, unchecked: object): Promise<RequestResult<object>> {
    const parsed = v.safeParse(ShopMove, unchecked);
    if (!parsed.success) return refusal('refused', `move: ${formatIssues(parsed.issues)}`);
    return this.#context.update(number, ({ state }) => afterMove(state, parsed.output));
  }

  async request(
    round: ShopRound,
    { person, node }: Student,
    unchecked: object,
  ): Promise<RequestResult<object>> {
    const parsed = v.safeParse(ShopRequest, unchecked);
    if (!parsed.success) return refusal('refused', `request: ${formatIssues(parsed.issues)}`);
    const request = parsed.output;
    if (request.kind !== 'errand') {
      const choices = request.kind === 'design' ? request.design : request.draft;
      return this.#context.update(round.number, ({ phase, state }) => {
        const next = withChoices(state, person, choices);
        return next === state || phase === 'design' ? next : NOT_DESIGNING;
      });
    }
    const { order, attempt } = request;
    const trip = round.state.opened?.trip;
    if (trip?.number !== request.trip) return SHOP_CLOSED;
    const { shoppers } = this.#partsOf(trip);
    await shoppers.load();
    const shopper = this.#shopperOf(person, trip);
    // A resent message gets its acknowledgement even after the shop has closed.
    if (shoppers.hasSent({ shopper, feature: order.feature, attempt })) return { ok: true };
    return takesRequests(round.phase) ? shoppers.send(shopper, node, order, attempt) : SHOP_CLOSED;
  }

  refuseOperate(): Refusal {
    return ONLY_ERRANDS;
  }

  async tick(round: ShopRound): Promise<void> {
    const { opened, records } = round.state;
    const unfinished = records.filter(lacksComparison);
    for (const [number, replays] of this.#replays) {
      if (number === opened?.trip.number || unfinished.some(({ trip }) => trip.number === number)) continue;
      replays.close();
      this.#replays.delete(number);
    }
    await Promise.all([
      this.#runTrip(round),
      this.#regroupings.update(),
      ...unfinished.map((record) => this.#compare(round, record)),
    ]);
  }

  /** It goes on after a restart, and while the class plays the next trip. */
  async #compare(round: ShopRound, { trip }: ShopRecord): Promise<void> {
    const replays = this.#replaysOf(round.state, trip);
    replays.close();
    const { result } = replays.alternatives;
    if (result === null) return replays.alternatives.start();
    if (this.#isStoringComparison) return;
    this.#isStoringComparison = true;
    await this.#context
      .update(round.number, ({ state }) => withComparison(state, trip.number, result))
      .finally(() => (this.#isStoringComparison = false));
  }

  async #runTrip({ phase, hasBots, state }: ShopRound): Promise<void> {
    if (state.opened === null) return;
    const { shoppers, bots } = this.#partsOf(state.opened.trip);
    if (!shoppers.isLoaded) return shoppers.load().then(this.#context.onChange);
    this.#publishAnswers();
    const replays = this.#replaysOf(state, state.opened.trip);
    const isCut = phase === 'paint';
    const { isIdle } = this.#context.rounds;
    if (takesRequests(phase))
      await Promise.all([
        isCut && !isIdle && shoppers.dropPrice(),
        hasBots && !isIdle && bots.shop(),
        isCut && replays.playAhead(),
      ]);
    else if (phase === 'catch-up') await replays.prepare();
  }

  spanOf({ state }: ShopRound, cluster: Cluster): { readonly from: number } {
    const trip = state.opened?.trip;
    return { from: trip === undefined ? 0 : startOfTrip(cluster, trip, previousRevealOf(state, trip)) };
  }

  async sendersOf({ state: { opened } }: ShopRound): Promise<ReadonlyMap<string, string>> {
    if (opened === null) return new Map();
    const { shoppers } = this.#partsOf(opened.trip);
    await shoppers.load();
    return new Map(shoppers.log.all.flatMap(({ attempts, shopper }) => attempts.map((id) => [id, shopper])));
  }

  close(): void {
    for (const replays of this.#replays.values()) replays.close();
  }

  view(round: ShopRound): ShopView {
    const { opened, costs } = round.state;
    const parts = opened && this.#partsOf(opened.trip);
    const record = currentRecord(round.state);
    const replays = opened && this.#replaysOf(round.state, opened.trip);
    const isReplaying = round.phase === 'catch-up' && replays?.isPending === true;
    const designHarms = record?.replays?.designHarms;
    const isComparing = designHarms !== undefined && replays?.alternatives.hasFailed === false;
    return {
      ...(opened?.vote ?? this.#countDesigns(round)),
      trip: opened?.trip ?? null,
      retried: [...(parts?.shoppers.log.retried ?? [])],
      latestRetries: parts?.shoppers.log.latestRetries ?? [],
      ...this.#regroupings.view,
      isReplaying,
      ...(isReplaying && !replays.design.isPending && { isOnlyComparing: true }),
      result: record?.result ?? null,
      comparison: record === null || isComparing ? null : (record.replays?.comparison ?? 'failed'),
      ...(designHarms && { designHarms }),
      ...(record?.replays?.review && { finding: record.replays.review.finding }),
      costs,
    };
  }

  ownView({ phase, hasBots, state }: ShopRound, { person, node }: Student): OwnShopView {
    const { header, class: seating } = this.#cluster.sequencer.simulation;
    const { holders, byNode } = cardsOf(header);
    const trip = state.opened?.trip ?? null;
    const record = currentRecord(state);
    const shopper = trip === null ? person : this.#shopperOf(person, trip);
    const own = record && ownPartOf(record, person, shopper);
    const hasChosen = (id: string): boolean => Object.keys(choicesOf(state, id)).length > 0;
    const harms = phase === 'compare' ? record?.replays?.comparison : undefined;
    return {
      design: designOf(state, person),
      draft: choicesOf(state, person),
      ...earlierVoteOf(this.#context.stored.roster, person, hasChosen),
      trip,
      cardPartners: (holders[byNode.get(node) ?? -1] ?? []).filter(
        (other) => other !== node && (hasBots || seating.seats[other]?.by === 'student'),
      ),
      errands: byFeature((feature) => {
        const errand = trip && this.#partsOf(trip).shoppers.log.find(shopper, feature);
        return trip && errand && ownErrandOf(trip, feature, errand.operation, errand.attempts.length);
      }),
      receipt: own?.receipt ?? null,
      ...(own?.reasons && { reasons: own.reasons }),
      comparison: harms === undefined ? null : { harms, costs: state.costs },
      ...(record && harms && { choosers: choosersOf(record.vote.tally, choicesOf(state, person)) }),
    };
  }

  #shopperOf(person: string, trip: Trip): string {
    const { log } = this.#partsOf(trip).shoppers;
    return senderOf(this.#context.stored.roster, person, (id) =>
      FEATURES.some((feature) => log.countAttempts(id, feature) > 0),
    );
  }

  #partsOf(trip: Trip): TripParts {
    if (this.#parts?.shoppers.trip.number === trip.number) return this.#parts;
    const [{ store, clock }, cluster] = [this.#context, this.#cluster];
    const shoppers = new Shoppers(cluster, trip, () => entriesOf(store, cluster, clock));
    return (this.#parts = { shoppers, bots: new ShopBots(cluster, shoppers) });
  }

  #replaysOf(state: ShopState, trip: Trip): TripReplays {
    const replays =
      this.#replays.get(trip.number) ??
      new TripReplays(this.#context, this.#cluster, trip, previousRevealOf(state, trip));
    this.#replays.set(trip.number, replays);
    return replays;
  }

  #countDesigns({ hasBots, state }: ShopRound): DesignVote {
    const { header } = this.#cluster.sequencer.simulation;
    const { roster } = this.#context.stored;
    const designs: readonly Draft[] =
      hasBots && roster.size === 0
        ? studentNodesOf(header).map((bot) => botDesign(header.seed, bot))
        : Object.values(roster.votesOfPresent(allChoices(state)));
    const indexes = designs.filter(isComplete).map(indexOfDesign);
    return {
      designs: indexes.length,
      designCounts: DESIGNS.map((_, index) => indexes.filter((one) => one === index).length),
      tally: tallyDesigns(designs, state.overruled),
    };
  }

  /** The design stays from the shop's opening until the class designs again. */
  #withNewTrip(round: ShopRound): ShopState {
    const { state, hasBots } = round;
    const vote = state.opened?.vote ?? this.#countDesigns(round);
    const groups = paintingGroups(this.#cluster, this.#context.stored.roster, hasBots);
    const shoppers = groups.reduce((sum, { painters }) => sum + painters, 0);
    const design = byFeature((feature) => vote.tally[feature].choice);
    const trip = tripFor(state.trips + 1, design, shoppers);
    return { ...state, trips: trip.number, opened: { trip, vote } };
  }

  #publishAnswers(): void {
    const { clock, onChange, stored } = this.#context;
    if (clock.now() < this.#published.dueAt) return;
    const { operations } = this.#cluster.sequencer.simulation.world;
    const answers = operations.filter(({ returned }) => returned !== null).length;
    if (answers !== this.#published.answers) onChange();
    const restMs = Math.max(ANSWERS_EVERY_MS.min, ANSWERS_EVERY_MS.perStudent * stored.roster.size);
    this.#published = { answers, dueAt: clock.now() + restMs };
  }
}

function afterMove(state: ShopState, move: ShopMove): ShopState | Refusal {
  const { costs, overruled, opened } = state;
  switch (move.kind) {
    case 'overrule':
      if (overruled[move.feature] === move.choice) return state;
      return opened === null
        ? { ...state, overruled: { ...overruled, [move.feature]: move.choice } }
        : NOT_DESIGNING;
    case 'cost':
      return {
        ...state,
        costs: { ...costs, [move.feature]: { ...costs[move.feature], [move.harm]: move.cost } },
      };
    case 'reset-costs':
      return { ...state, costs: DEFAULT_COSTS };
  }
}

export const shopModule: BoardModule<'shop'> = {
  create: (context) => new ShopBoard(context),
  story: storedStory('shop', shopStory),
};
