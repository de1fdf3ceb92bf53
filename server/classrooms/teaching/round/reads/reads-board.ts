import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { downNodesWithLatestOf } from '#shared/boards/down-nodes.ts';
import { currentPrice, PRICE_KEY } from '#shared/boards/reads/auction.ts';
import {
  ReadsRequest,
  stageOf,
  type Choice,
  type OwnReadsView,
  type OwnResult,
  type Plot,
  type ReadsData,
  type ReadsView,
  type Result,
} from '#shared/boards/reads/model.ts';
import { plotOf } from '#shared/boards/reads/plot.ts';
import { READ_TIMEOUT_MS } from '#shared/boards/reads/replay.ts';
import { countVotes, median } from '#shared/boards/reads/results.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import { takesRequests } from '#shared/round/phases.ts';
import type { StepId } from '#shared/round/steps.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import { entriesOf } from '#server/clusters/cluster-recording.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { Cancelled } from '#server/jobs/errors.ts';
import { describeError } from '#server/monitoring/log.ts';
import { earlierVoteOf, senderOf } from '../../../state/own-records.ts';
import type { BoardContext, BoardModule, BoardStory, Opening, ServerBoard, Student } from '../board.ts';
import { RegroupingLog } from '../regrouping-log.ts';
import { storedStory } from '../stored-story.ts';
import { CLUSTER_STARTING, OTHER_STEP } from '../refusals.ts';
import { raisePrice, ReadBots } from './bots.ts';
import { ReadLog } from './read-log.ts';
import { judgeReads, type JudgedRound } from './round-result.ts';

type ReadsRound = Round<'reads'>;
type State = ReadsData['state'];

/** The story keeps this many of an act's rounds. */
const RESULTS_MAX = 3;
/** Reads wait this long at most for a new cluster's first price. Virtual milliseconds. */
const STARTUP_MS = 30_000;

export const readsStory: BoardStory<'reads'> = {
  chapters: ({ state }) => state.results.map(({ summary, plot = null }) => ({ ...summary, plot })),
  ownPart: ({ state }, index, person, reader) => ownResultOf(state.results[index], person, reader),
  senderNodes: ({ state }, index) => state.results[index]?.senderNodes,
  scopeOf({ state }, index) {
    const result = state.results[index];
    return result === undefined ? null : { board: 'reads', round: result.round, revealedAt: null };
  },
};

export const readsModule: BoardModule<'reads'> = {
  create: (context) => new ReadsBoard(context),
  story: storedStory('reads', readsStory),
};

/** The result is computed while the class catches up, and stored in the same write as the reveal. */
class ReadsBoard implements ServerBoard<'reads'> {
  readonly #context: BoardContext<'reads'>;
  readonly #clusters = new WeakMap<Cluster, { readonly log: ReadLog; readonly bots: ReadBots }>();
  readonly #regroupings: RegroupingLog;
  #prepared: { readonly basis: string; judged: JudgedRound | null } | null = null;

  constructor(context: BoardContext<'reads'>) {
    this.#context = context;
    this.#regroupings = new RegroupingLog(context, context.act.first.cluster);
  }

  open(): Opening<'reads'> {
    return { state: { predictions: {}, cutAt: {}, results: [] } };
  }

  usualSteps(): readonly StepId[] {
    return ['warm-up', 'predict', 'cut', 'heal', 'result'];
  }

  enter(round: ReadsRound, before: ReadsRound): State {
    const state =
      round.number === before.number ? round.state : { ...this.open().state, results: round.state.results };
    if (round.phase === 'paint') {
      const times = this.#context.act.clusters.map(
        ({ id, sequencer }) => [id, sequencer.simulation.now] as const,
      );
      const predictions = before.phase === 'predict' ? this.#countedPredictions(state) : state.predictions;
      return { ...state, predictions, cutAt: { ...Object.fromEntries(times), ...state.cutAt } };
    }
    const judged = round.phase === 'reveal' ? this.#preparedFor(round) : null;
    if (judged === null) return state;
    // A node may have crashed since the reads were judged.
    const down = downNodesWithLatestOf(this.#context.act.first.cluster.sequencer.simulation.world, [
      PRICE_KEY,
    ]);
    const summary = { ...judged.result.summary, ...(down && { down }) };
    const results = [...state.results, { ...judged.result, summary, plot: this.#plotOf(round, judged) }];
    return { ...state, results: results.slice(-RESULTS_MAX) };
  }

  isCatchingUp(round: ReadsRound): boolean {
    return this.#preparedFor(round) === null;
  }

  spanOf(round: ReadsRound, cluster: Cluster): { readonly from: number } {
    const { log } = this.#partsOf(round, cluster);
    const firstReadAt = log.all[0] && log.operationOf(log.all[0])?.invoked;
    return {
      from: Math.min(
        firstReadAt ?? Infinity,
        round.state.cutAt[cluster.id] ?? cluster.sequencer.simulation.now,
      ),
    };
  }

  async sendersOf(round: ReadsRound, cluster: Cluster): Promise<ReadonlyMap<string, string>> {
    const { store, clock } = this.#context;
    const { log } = this.#partsOf(round, cluster);
    await log.load(() => entriesOf(store, cluster, clock));
    return new Map(log.all.flatMap(({ id, reader }) => (id === null ? [] : [[id, reader]])));
  }

  async request(round: ReadsRound, student: Student, request: object): Promise<RequestResult<object>> {
    const parsed = v.safeParse(ReadsRequest, request);
    if (!parsed.success) return refusal('refused', formatIssues(parsed.issues));
    const { output } = parsed;
    const { cluster, person, node } = student;
    if (output.kind === 'predict') {
      return this.#context.update(round.number, ({ phase, state }) => {
        if (state.predictions[person] === output.prediction) return state;
        const predictions = { ...state.predictions, [person]: output.prediction };
        return phase === 'predict' ? { ...state, predictions } : OTHER_STEP;
      });
    }
    const { log } = this.#partsOf(round, cluster);
    await this.#load(log);
    const key = { ...output, reader: this.#readerOf(person, log) };
    // A retry gets its acknowledgement in any step.
    if (log.hasSent(key)) return log.send(key, node);
    if (!takesRequests(round.phase) || key.stage !== stageOf(round.phase)) return OTHER_STEP;
    const { world, now } = cluster.sequencer.simulation;
    return now < STARTUP_MS && currentPrice(world) === null ? CLUSTER_STARTING : log.send(key, node);
  }

  refuseOperate(): Refusal {
    return refusal(
      'refused',
      'In this round, read with the buttons for your own copy and for a majority.',
      'other-step',
    );
  }

  async tick(round: ReadsRound, cluster: Cluster): Promise<void> {
    const { log, bots } = this.#partsOf(round, cluster);
    await Promise.all([this.#load(log), this.#regroupings.update()]);
    if (round.phase === 'catch-up') await this.#prepare(round);
    if (!takesRequests(round.phase) || this.#context.rounds.isIdle) return;
    await Promise.all([raisePrice(cluster), round.hasBots && bots.read(stageOf(round.phase))]);
  }

  view(round: ReadsRound): ReadsView {
    const stage = stageOf(round.phase);
    const reads = this.#logsOf(round).flatMap((log) =>
      log.all
        .filter((read) => read.stage === stage)
        .map((read) => ({ read, operation: log.operationOf(read) })),
    );
    const progressOf = (choice: Choice): ReadsView['progress'][Choice] => {
      const ended = reads.flatMap(({ read, operation }) =>
        read.choice === choice && typeof operation?.returned === 'number' ? [operation] : [],
      );
      const waits = ended.filter((one) => one.class === 'ok').map((one) => (one.returned ?? 0) - one.invoked);
      return { answers: waits.length, errors: ended.length - waits.length, medianMs: median(waits) };
    };
    const predictions = Object.values(
      round.phase === 'predict' ? this.#countedPredictions(round.state) : round.state.predictions,
    );
    return {
      price: currentPrice(this.#context.act.first.cluster.sequencer.simulation.world),
      firstReadAt: this.#firstReadTimes(round),
      ...this.#regroupings.view,
      progress: { own: progressOf('own'), majority: progressOf('majority') },
      readers: new Set(reads.flatMap(({ read }) => (read.reader === read.node ? [] : read.reader))).size,
      voters: predictions.length,
      votes: stage === 'cut' ? countVotes(predictions) : null,
      canReveal: round.phase === 'catch-up' && !this.isCatchingUp(round),
      summary: resultOf(round)?.summary ?? null,
      plot: resultOf(round)?.plot ?? null,
    };
  }

  ownView(round: ReadsRound, { cluster, person }: Student): OwnReadsView {
    const { log } = this.#partsOf(round, cluster);
    const reader = this.#readerOf(person, log);
    const sent = (choice: Choice): string[] =>
      log.readsOf(reader, stageOf(round.phase), choice).flatMap(({ id }) => id ?? []);
    const result = resultOf(round);
    return {
      sent: { own: sent('own'), majority: sent('majority') },
      prediction: round.state.predictions[person] ?? null,
      ...earlierVoteOf(this.#context.stored.roster, person, (id) => id in round.state.predictions),
      result:
        result === undefined ? null : { ...ownResultOf(result, person, reader), summary: result.summary },
    };
  }

  #readerOf(person: string, log: ReadLog): string {
    return senderOf(this.#context.stored.roster, person, (id) => log.hasReader(id));
  }

  #firstReadTimes(round: ReadsRound): ReadsView['firstReadAt'] {
    const times = this.#logsOf(round).flatMap((log) => {
      const reads = log.all.filter(({ stage }) => stage === stageOf(round.phase));
      const first = reads.reduce((at, read) => Math.min(at, log.operationOf(read)?.invoked ?? at), Infinity);
      return first === Infinity ? [] : [[log.cluster.id, first] as const];
    });
    return Object.fromEntries(times);
  }

  #countedPredictions({ predictions }: State): State['predictions'] {
    return this.#context.stored.roster.votesOfPresent(predictions);
  }

  #partsOf({ number }: ReadsRound, cluster: Cluster): { readonly log: ReadLog; readonly bots: ReadBots } {
    const known = this.#clusters.get(cluster);
    if (known?.log.round === number) return known;
    const log = new ReadLog(cluster, number);
    const parts = { log, bots: new ReadBots(log) };
    this.#clusters.set(cluster, parts);
    return parts;
  }

  #logsOf(round: ReadsRound): ReadLog[] {
    return this.#context.act.clusters.map((cluster) => this.#partsOf(round, cluster).log);
  }

  #plotOf(round: ReadsRound, { heldUp }: JudgedRound): Plot | null {
    const { cluster } = this.#context.act.first;
    const { simulation } = cluster.sequencer;
    const { log } = this.#partsOf(round, cluster);
    const reads = log.all.flatMap((read) => {
      const operation = log.operationOf(read);
      return operation === undefined ? [] : [{ operation, stage: read.stage, choice: read.choice }];
    });
    return plotOf(
      simulation,
      reads,
      round.state.cutAt[cluster.id] ?? simulation.now,
      heldUp,
      this.#regroupings.view.regroupings,
    );
  }

  async #load(log: ReadLog): Promise<void> {
    if (log.isLoaded) return;
    const { store, clock, onChange } = this.#context;
    await log.load(() => entriesOf(store, log.cluster, clock));
    onChange();
  }

  /** Changes when the network is cut and healed again, or a late read arrives. */
  #basisOf(round: ReadsRound): string {
    const logs = this.#logsOf(round);
    return [
      round.number,
      ...logs.flatMap((log) => [log.cluster.sequencer.simulation.world.wholeSince, log.all.length]),
    ].join();
  }

  #preparedFor(round: ReadsRound): JudgedRound | null {
    return this.#prepared?.basis === this.#basisOf(round) ? this.#prepared.judged : null;
  }

  async #prepare(round: ReadsRound): Promise<void> {
    const logs = this.#logsOf(round);
    const basis = this.#basisOf(round);
    if (this.#prepared?.basis === basis || !logs.every(hasSettled)) return;
    const prepared: { basis: string; judged: JudgedRound | null } = { basis, judged: null };
    this.#prepared = prepared;
    const { log, onChange } = this.#context;
    prepared.judged = await judgeReads(round.number, round.state, logs, this.#context).catch(
      (error: unknown) => {
        if (error instanceof Cancelled) throw error;
        log.warn(describeError(error), 'failed to replay the reads');
        return judgeReads(round.number, round.state, logs, null);
      },
    );
    onChange();
  }
}

/** Whether every read has ended. One at a paused node never does, so it is given up after its timeout. */
function hasSettled(log: ReadLog): boolean {
  const { world, now } = log.cluster.sequencer.simulation;
  if (!log.isLoaded || world.wholeSince === null) return false;
  return now - world.wholeSince >= READ_TIMEOUT_MS || !log.all.some((read) => log.isWaiting(read));
}

function resultOf({ number, state }: ReadsRound): Result | undefined {
  return state.results.find(({ round }) => round === number);
}

/** `reader`: the ID of the student's reads. */
function ownResultOf(result: Result | undefined, person: string, reader: string): OwnResult {
  const reasons = result?.reasons?.[reader];
  const lagging = result?.lagging?.[reader];
  return {
    reads: result?.reads[reader] ?? [],
    prediction: result?.predictions[person] ?? null,
    ...(lagging && { lagging }),
    ...(reasons && { reasons }),
  };
}
