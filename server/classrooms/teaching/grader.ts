import { observing } from '../../../shared/analysis/observation.ts';
import type { Table } from '../../../shared/base/table.ts';
import type { StableInterval } from '../../../shared/checker/scorecard.ts';
import type { Entry } from '../../../shared/engine/command.ts';
import { readIncrementally } from '../../../shared/recording/read.ts';
import type { ClusterGrade, ClusterMoment } from '../../../shared/teaching/asked-question.ts';
import { describeOperation } from '../../../shared/teaching/deciding-request.ts';
import { needsIntervals, type Evidence } from '../../../shared/teaching/facts.ts';
import { evidenceFor, faultsAfter, grade, hasActiveFault } from '../../../shared/teaching/grading.ts';
import { scopeOf } from '../../../shared/teaching/question-scope.ts';
import type { Question } from '../../../shared/teaching/question.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import { readText } from '../../stores/read-text.ts';
import { StoreError, type Store } from '../../stores/store.ts';
import type { Background } from '../../clusters/background.ts';

/** The runs that facts may name besides the cluster's own. */
type OtherRuns = Readonly<Table<Evidence>>;

export function momentsOf(clusters: readonly Cluster[]): Table<ClusterMoment> {
  const moments = clusters.map(({ id, sequencer: { simulation } }) => {
    const { now, world } = simulation;
    return [id, { at: now, isBroken: hasActiveFault(world), operations: world.operations.length }] as const;
  });
  return Object.fromEntries(moments);
}

/** Finds out what came true in a cluster, from its recording and its present state. Throws StoreError and Cancelled. */
export class Grader {
  readonly #store: Store;
  readonly #background: Background;

  constructor(store: Store, background: Background) {
    this.#store = store;
    this.#background = background;
  }

  /** The entries of a cluster's recording, as far as they are written. */
  async entriesOf(cluster: Cluster): Promise<readonly Entry[]> {
    const text = await readText(this.#store, cluster.id);
    const { recording } = await this.#background.run(readIncrementally(text ?? '', null));
    if (recording === null) throw new StoreError('unwritable', `the recording ${cluster.id} cannot be read`);
    return recording.entries;
  }

  /** Grades a poll or a goal by what happened since it was asked; `scopeOf` has the exception. */
  async gradeSince(
    cluster: Cluster,
    question: Question,
    asked: ClusterMoment | undefined,
    others: OtherRuns,
  ): Promise<ClusterGrade> {
    const moment = asked ?? { at: 0, isBroken: false };
    const entries = await this.entriesOf(cluster);
    const intervals = await this.#intervalsOf(cluster, question, entries);
    const faults = faultsAfter(entries, moment.at, moment.isBroken);
    const run = await this.#background.run(
      evidenceFor(question, cluster.sequencer.simulation, faults, intervals),
    );
    const { evidence, isPast } = scopeOf(question, moment, run, entries, intervals);
    return { ...gradeOf(question, evidence, others), ...(isPast ? { isPast } : {}) };
  }

  /** Grades a lesson's prediction by the whole of a cluster's own run. `faults`: the period that facts call `during`, or the time after which to look for it. */
  async gradeWhole(
    cluster: Cluster,
    question: Question,
    faults: Evidence['faults'] | number,
    others: OtherRuns,
  ): Promise<ClusterGrade> {
    const entries = await this.entriesOf(cluster);
    const intervals = await this.#intervalsOf(cluster, question, entries);
    const period = typeof faults === 'number' ? faultsAfter(entries, faults) : faults;
    const run = await this.#background.run(
      evidenceFor(question, cluster.sequencer.simulation, period, intervals),
    );
    return gradeOf(question, run, others);
  }

  async #intervalsOf(
    cluster: Cluster,
    question: Question,
    entries: readonly Entry[],
  ): Promise<readonly StableInterval[]> {
    await this.#background.pause();
    if (!isWatched(question)) return [];
    const { header, now } = cluster.sequencer.simulation;
    const { observation } = await this.#background.run(observing({ header, entries }, now));
    return observation.intervals;
  }
}

function gradeOf(question: Question, main: Evidence, others: OtherRuns): ClusterGrade {
  const { right, by } = grade(question, { ...others, main });
  // Nobody in the cluster has seen the operations of other runs.
  const own = by.findLast((operation) => main.operations.includes(operation));
  return { right, by: own === undefined ? null : describeOperation(own) };
}

/** Whether the answer depends on how the cluster stood over time. */
function isWatched({ choices = [], number, goal }: Question): boolean {
  const facts = [goal, ...choices.map(({ when }) => when)].filter((fact) => fact !== undefined);
  return facts.some(needsIntervals) || (number?.of !== undefined && 'divergence' in number.of);
}
