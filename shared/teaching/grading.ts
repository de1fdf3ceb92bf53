import { keysOf } from '../base/table.ts';
import type { Stretch } from '../checker/scorecard.ts';
import type { Entry } from '../engine/command.ts';
import type { Fold } from '../engine/door.ts';
import type { OperationRecord } from '../sim/operation.ts';
import { find, type Evidence, type Runs } from './facts.ts';
import { judge, type RunJudgement } from '../analysis/judge.ts';
import { measure } from './measuring.ts';
import { heldBy } from '../analysis/observation.ts';
import type { Question } from './question.ts';

/** What a run says to a question, and the operation that decided it. */
export type Grade = {
  /**
   * The place of the choice that came true, the number that came out, or 0 for a goal that was reached; null where nobody
   * tried, or where several choices came true.
   */
  readonly right: number | null;
  readonly by: OperationRecord | null;
};

const FAULTS: ReadonlySet<string> = new Set([
  ...['cut', 'shape', 'sever', 'isolate', 'link'],
  ...['crash', 'pause', 'skew', 'jump'],
]);
const ENDS: ReadonlySet<string> = new Set(['heal', 'undo', 'restart', 'resume']);

/** Whether a command is a fault: somebody who has seen it predicts nothing any more. */
export function isFault({ kind }: { readonly kind: string }): boolean {
  return FAULTS.has(kind);
}

/** When the first fault after a moment came, and when the last one ended; infinite where it has not. Virtual milliseconds. */
export function faultsAfter(entries: readonly Entry[], since: number): Evidence['faults'] {
  const later = entries.filter(({ at }) => at >= since);
  const from = later.find(({ command }) => isFault(command))?.at ?? Infinity;
  // Where an operation itself has brought a machine down, its restart is all that can be seen.
  const ends = later.filter(({ at, command }) => ENDS.has(command.kind) && (from === Infinity || at > from));
  return { from, until: ends.at(-1)?.at ?? Infinity };
}

/** A run as it stands, for facts. `stretches`: how the cluster stood when, as somebody has noted it. */
export function evidenceOf(fold: Fold, faults: Evidence['faults'], stretches: readonly Stretch[]): Evidence {
  const { header, world } = fold;
  const held = heldBy(fold);
  let judgement: RunJudgement | null = null;
  return {
    operations: world.operations,
    groups: world.groups,
    faults,
    held,
    get judgement() {
      const groups = keysOf(world.groups).map((name) => ({ name, nodes: world.groups[name] ?? [] }));
      const run = { header, operations: world.operations, stretches, groups, held };
      return (judgement ??= judge(run, { availability: null, window: null }));
    },
  };
}

/** A run as far as a goal is about it: what was asked since a moment, in virtual milliseconds, and has its answer. */
export function since(run: Evidence, at: number): Evidence {
  const { groups, faults, held } = run;
  return {
    operations: run.operations.filter(({ invoked, returned }) => invoked >= at && returned !== null),
    groups,
    faults,
    held,
    get judgement() {
      const { mishaps, ...judgement } = run.judgement;
      return { ...judgement, mishaps: mishaps.filter((mishap) => mishap.at >= at) };
    },
  };
}

/** Finds what is right: the one choice that came true, the number that came out, or whether the goal was reached. */
export function grade({ choices = [], number, goal, needs }: Gradable, runs: Runs): Grade {
  const nothing = { right: null, by: null };
  if (needs !== undefined && find(needs, runs).is !== true) return nothing;
  if (number !== undefined) {
    const { is, by } = number.of === undefined ? { is: null, by: [] } : measure(number.of, runs);
    return { right: is, by: is === null ? null : (by.at(-1) ?? null) };
  }
  const facts = goal === undefined ? choices.map(({ when }) => when) : [goal];
  const found = facts.map((when) => (when === undefined ? null : find(when, runs)));
  const right = found.flatMap((finding, i) => (finding?.is === true ? [i] : []));
  const [only] = right;
  if (only === undefined || right.length > 1) return nothing;
  return { right: only, by: found[only]?.by.at(-1) ?? null };
}

type Gradable = Pick<Question, 'choices' | 'number' | 'goal' | 'needs'>;
