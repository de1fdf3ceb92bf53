import type { Table } from '../../../shared/base/table.ts';
import { needsStretches, type Evidence } from '../../../shared/teaching/facts.ts';
import { evidenceOf, faultsAfter, grade, since } from '../../../shared/teaching/grading.ts';
import { observing } from '../../../shared/analysis/observation.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import { rehearsing, scriptsOf } from '../../../shared/teaching/scripted-runs.ts';
import type { Question } from '../../../shared/teaching/question.ts';
import type { Stretch } from '../../../shared/checker/scorecard.ts';
import { readInPieces } from '../../../shared/recording/read.ts';
import type { Recording } from '../../../shared/recording/recording.ts';
import type { OperationRecord } from '../../../shared/sim/operation.ts';
import type { Deciding } from '../../../shared/wire/question.ts';
import { sleep, type Clock } from '../../clock.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import { readText } from '../../stores/read-text.ts';
import type { Store } from '../../stores/store.ts';
import type { ClusterGrade } from '../state/asked.ts';

/** Finds out what came true in a cluster, by its recording and as it stands. Others have their turn meanwhile. */
export class Grader {
  readonly #store: Store;
  readonly #clock: Clock;

  constructor(store: Store, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  /** `from`: when the question was closed there, or the goal given, virtual milliseconds. */
  async grade(
    cluster: Cluster,
    question: Question,
    from: number,
    beside: Table<Evidence> = {},
  ): Promise<ClusterGrade> {
    const { fold } = cluster.sequencer;
    const text = await readText(this.#store, cluster.id);
    const { recording } = await this.#inPieces(readInPieces(text ?? '', null));
    const faults = faultsAfter(recording?.entries ?? [], from);
    const stretches =
      isWatched(question) && recording !== null ? await this.#observe(recording, fold.now) : [];
    const run = evidenceOf(fold, faults, stretches);
    const main = question.goal === undefined ? run : since(run, stretches, from, true);
    const { right, by } = grade(question, { ...beside, main });
    const last = by.at(-1);
    return { right, by: last === undefined ? null : describe(last) };
  }

  /** The runs that a lesson has beside that of the class, played by bots. */
  async besides(lesson: Lesson): Promise<Table<Evidence>> {
    const runs: Table<Evidence> = {};
    for (const [name, script] of Object.entries(scriptsOf(lesson))) {
      if (name !== 'main') runs[name] = await this.#inPieces(rehearsing(script));
    }
    return runs;
  }

  async #observe(recording: Recording, end: number): Promise<readonly Stretch[]> {
    const { observation } = await this.#inPieces(observing(recording, end));
    return observation.stretches;
  }

  async #inPieces<T>(work: Generator<unknown, T>): Promise<T> {
    for (;;) {
      const { done, value } = work.next();
      if (done === true) return value;
      await sleep(this.#clock, 0);
    }
  }
}

/** Whether the answer depends on how the cluster stood when. */
function isWatched({ choices = [], number, goal }: Question): boolean {
  const facts = [goal, ...choices.map(({ when }) => when)].filter((fact) => fact !== undefined);
  return facts.some(needsStretches) || (number?.of !== undefined && 'divergence' in number.of);
}

function describe({ node, returned, result, error, ...operation }: OperationRecord): Deciding {
  const { kind, key, value, expected, to, options } = operation;
  const got = result?.values ?? (result?.value === undefined ? [] : [result.value]);
  return {
    node,
    request: {
      ...{ kind, key },
      ...(value === null ? {} : { value }),
      ...(expected === undefined ? {} : { expected }),
      ...(to === undefined ? {} : { to }),
      ...(options === null ? {} : { options }),
    },
    got: got.length === 0 ? null : got.map(textOf).join(' | '),
    class: returned === null ? 'info' : operation.class,
    error,
  };
}

/** Nothing is an empty text. */
function textOf(value: unknown): string {
  if (value === null) return '';
  return Array.isArray(value)
    ? value.map(textOf).join(', ')
    : typeof value === 'string'
      ? value
      : JSON.stringify(value);
}
