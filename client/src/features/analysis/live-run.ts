import { cutsOf } from '../../../../shared/analysis/observation.ts';
import type { Promises, Stretch } from '../../../../shared/checker/scorecard.ts';
import { describeWitness } from '../../../../shared/checker/describe-witness.ts';
import { planOf } from '../../../../shared/engine/engines.ts';
import { LiveHistory } from '../../../../shared/histories/live-history.ts';
import type { OperationRecord } from '../../../../shared/sim/operation.ts';
import {
  count,
  findIn,
  judge,
  type Findings,
  type JudgedRun,
  type RunJudgement,
  type Verdict,
} from '../../../../shared/analysis/judge.ts';
import { verdictReasons } from './verdict-words.ts';

/** News of a class since the last time. `at`: the place of an operation among all of the class. */
export type LiveUpdate = Omit<JudgedRun, 'operations' | 'stretches'> & {
  /** The class is told from its beginning: everything known before is void. */
  readonly isResync: boolean;
  /** Operations that were asked, or that have ended. */
  readonly operations: readonly { readonly at: number; readonly operation: OperationRecord }[];
  /** The stretches from a place on: the last one of before may have gone on. */
  readonly stretches: { readonly from: number; readonly of: readonly Stretch[] };
};

/** Up to this many operations are all looked through whenever one is added; beyond that, only once a tenth are new. */
const LOOKED_THROUGH_MAX = 1000;
const UPDATE_SHARE = 10;

/**
 * A class that goes on, as its judge knows it: each operation is judged once, when it comes. Faults that only the whole
 * history shows are looked for when enough is new, or nothing more comes, so that it costs little for each operation.
 */
export class LiveRun {
  #run: JudgedRun | null = null;
  #history: LiveHistory | null = null;
  readonly #operations: OperationRecord[] = [];
  /** The verdicts of all models when they were last checked, and up to what time. */
  #full: { readonly verdicts: readonly Verdict[]; readonly asOf: number } | null = null;
  #found: { readonly findings: Findings; readonly by: Promises } | null = null;
  /** How much came since that was found, and whether something came last time. */
  #updates = 0;
  #isGoingOn = false;

  take({ isResync, operations, stretches, ...rest }: LiveUpdate): void {
    if (isResync) this.#forget();
    this.#history ??= new LiveHistory(planOf(rest.header).system);
    const updates = operations.map(({ at, operation }) => ({
      at,
      operation,
      isNew: at >= this.#operations.length,
    }));
    for (const { at, operation } of updates) this.#operations[at] = operation;
    this.#history.take(updates);
    this.#updates += updates.length;
    this.#isGoingOn = updates.length > 0;
    const before = this.#run?.stretches.slice(0, stretches.from) ?? [];
    this.#run = { ...rest, operations: this.#operations, stretches: [...before, ...stretches.of] };
  }

  /** The run as far as it is known; null before anything was told. */
  get run(): JudgedRun | null {
    return this.#run;
  }

  /** The moment up to which the verdicts of all models were asked; null when they never were. */
  get asOf(): number | null {
    return this.#full?.asOf ?? null;
  }

  /** The judgement that is known at once: whether the run is linearizable so far, and the counts. */
  judgeSoFar(run: JudgedRun, promises: Promises): RunJudgement {
    const live = this.#verdict(run);
    const [before, ...others] = this.#full?.verdicts ?? [];
    const first = live.verdict === 'unknown' ? (before ?? live) : live;
    const findings = this.#findings(run, promises);
    return { ...count(run, findings, promises), verdicts: [first, ...others] };
  }

  /** Asks every model, over the whole run. */
  judgeInFull(run: JudgedRun, promises: Promises): RunJudgement {
    const judgement = judge(run, promises);
    this.#full = { verdicts: judgement.verdicts, asOf: run.stretches.at(-1)?.until ?? 0 };
    return judgement;
  }

  #findings(run: JudgedRun, promises: Promises): Findings {
    const { length } = this.#operations;
    const isMuch = length <= LOOKED_THROUGH_MAX || UPDATE_SHARE * this.#updates >= length || !this.#isGoingOn;
    const isSame = this.#found?.by.window === promises.window && run.held === null;
    if (this.#found !== null && isSame && (this.#updates === 0 || !isMuch)) return this.#found.findings;
    const findings = findIn(run, promises);
    this.#found = { findings, by: promises };
    this.#updates = 0;
    return findings;
  }

  #verdict({ stretches }: JudgedRun): Verdict {
    const finding = this.#history?.finding ?? { kind: 'vacuous' };
    const base = { consistency: 'linearizable', at: null, story: null, witness: [] } as const;
    switch (finding.kind) {
      case 'ok':
        return { ...base, verdict: 'ok', reason: verdictReasons.validSoFar };
      case 'vacuous':
        return { ...base, verdict: 'vacuous', reason: verdictReasons.noReads };
      case 'undecided':
        return { ...base, verdict: 'unknown', reason: verdictReasons.needsFullHistory };
      case 'violated': {
        const { at, operations } = finding;
        const story = describeWitness('kv', operations, cutsOf(stretches));
        const witness = operations.flatMap((operation) => this.#operations[operation.at]?.id ?? []);
        return {
          ...base,
          verdict: 'violated',
          reason: verdictReasons.noValidOrder,
          at,
          story,
          witness,
        };
      }
    }
  }

  #forget(): void {
    this.#run = null;
    this.#history = null;
    this.#full = null;
    this.#found = null;
    this.#updates = 0;
    this.#operations.length = 0;
  }
}
