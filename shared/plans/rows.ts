/*
 * A row is what a teacher starts, moves or leaves out: one item of a plan, except that an item of the live class has a
 * row for each of its steps. A row is itself an item, so a plan can also list its rows one by one.
 */
import type { SetupId } from '#shared/boards/boards.ts';
import { PAINTING_STEPS, type PaintingStep } from '#shared/boards/canvas/painting-steps.ts';
import { findLiveRound, OPENING_ROUNDS, REGIONS_ROUND } from '#shared/lessons/courses.ts';
import { isGradable } from '#shared/teaching/questions/question.ts';
import { PLAN_VERSION, type ItemOf, type PlanItem, type TeachingPlan } from './teaching-plan.ts';

/** Leaves room for a step's name and a number within the length of an ID. */
const ID_STEM_MAX = 44;

/** A row that begins a new act. The others use or cover what is on the wall. */
export type ActRow = ItemOf<'round' | 'lesson' | 'own-lesson'>;

type RowOfItem = { readonly row: PlanItem; readonly itemId: string };

/** Each row with the ID of its item. An item's first row has that ID itself. */
export function rowsByItem({ items }: Pick<TeachingPlan, 'items'>): RowOfItem[] {
  const taken = new Set(items.map(({ id }) => id));
  return items.flatMap((item): RowOfItem | RowOfItem[] => {
    const steps = stepsOf(item);
    if (item.kind !== 'round' || steps.length < 2) return { row: item, itemId: item.id };
    const { minutes: _, ...round } = item;
    return steps.map((step, index) => {
      const id = index === 0 ? item.id : unusedId(item.id, step, taken);
      taken.add(id);
      return { row: { ...round, id, steps: [step] }, itemId: item.id };
    });
  });
}

export function rowsOf(plan: Pick<TeachingPlan, 'items'>): PlanItem[] {
  return rowsByItem(plan).map(({ row }) => row);
}

/** The same plan, with an item for each row. */
export function withSingleRows(plan: TeachingPlan): TeachingPlan {
  return { ...plan, version: PLAN_VERSION, items: rowsOf(plan) };
}

/** An ID for a row that is derived from the one with the ID `origin`. */
export function unusedId(origin: string, suffix: string, taken: ReadonlySet<string>): string {
  const stem = `${origin.slice(0, ID_STEM_MAX)}-${suffix}`;
  let id = stem;
  for (let number = 2; taken.has(id); number++) id = `${stem}-${number}`;
  return id;
}

/** The steps of the live class that an item has. Any other item has none. */
export function stepsOf(item: PlanItem): readonly PaintingStep[] {
  return item.kind === 'round' && item.part === 'live-class' ? (item.steps ?? PAINTING_STEPS) : [];
}

/** Null unless the row belongs to the live class. */
export function stepOf(row: PlanItem | null | undefined): PaintingStep | null {
  return (row && stepsOf(row)[0]) ?? null;
}

export function isComparison(row: PlanItem | null | undefined): boolean {
  return stepOf(row) === 'compare';
}

/** Whether the row is one of the live class's three rounds. */
export function isPaintingRound(row: PlanItem | null | undefined): boolean {
  return stepOf(row) !== null && !isComparison(row);
}

export function beginsAct(row: PlanItem): row is ActRow {
  return (row.kind === 'round' && !isComparison(row)) || row.kind === 'lesson' || row.kind === 'own-lesson';
}

export function isAsked(row: PlanItem): row is ItemOf<'question' | 'case'> {
  return row.kind === 'question' || row.kind === 'case';
}

/** Whether the row is a goal, or a question that a run measures. */
export function needsCluster(row: PlanItem): boolean {
  return row.kind === 'question' && isGradable(row.question);
}

/** Whether the row at `index` is a comparison without a round to replay. Only slides and questions may come between the two. */
export function lacksRound(rows: readonly PlanItem[], index: number): boolean {
  return isComparison(rows[index]) && !isPaintingRound(rows.slice(0, index).findLast(beginsAct));
}

/** The rows of the live class that are numbered together with `row`: its neighbours, as far as their steps are in order. */
export function liveClassAround(rows: readonly PlanItem[], row: PlanItem): PlanItem[] {
  const place = (one: PlanItem | undefined): number =>
    PAINTING_STEPS.findIndex((step) => step === stepOf(one));
  const runs: PlanItem[][] = [];
  for (const one of rows.filter((candidate) => stepOf(candidate) !== null)) {
    const run = runs.at(-1);
    if (run !== undefined && place(run.at(-1)) < place(one)) run.push(one);
    else runs.push([one]);
  }
  return runs.find((run) => run.some(({ id }) => id === row.id)) ?? [];
}

/**
 * A class that is too large for Three regions gets the lesson that the round replaces, unless the plan has it too.
 * `decided`: what a row became when it started.
 */
export function rowsForClassOf(
  rows: readonly PlanItem[],
  students: number,
  decided: (row: PlanItem) => 'round' | 'lesson' | null = () => null,
): PlanItem[] {
  const { id: regions, replaces, studentsMax } = REGIONS_ROUND;
  const hasLesson = rows.some((row) => partOf(row) === replaces);
  return rows.flatMap((row): PlanItem | [] => {
    if (partOf(row) !== regions) return row;
    const kind = decided(row) ?? (students <= studentsMax ? 'round' : hasLesson ? null : 'lesson');
    if (kind === null) return [];
    return kind === 'round' ? row : { id: row.id, kind, part: replaces };
  });
}

/** The ID of a round or a built-in lesson. */
export function partOf(item: PlanItem): string | null {
  return 'part' in item ? item.part : null;
}

/** Three regions counts as the lesson that it replaces. */
export function isSamePart(part: string | null, other: string | null): boolean {
  const pair: readonly unknown[] = [REGIONS_ROUND.id, REGIONS_ROUND.replaces];
  return part !== null && (part === other || (pair.includes(part) && pair.includes(other)));
}

export function hasHad(given: readonly string[], part: string | null): boolean {
  return given.some((other) => isSamePart(part, other));
}

/**
 * The row in whose lobby a class waits for its students: the first round or lesson. With null, it waits in the lobby
 * of the live class. So it does for an own lesson after other rows, whose file may be on another computer.
 */
export function openingOf(rows: readonly PlanItem[]): ActRow | null {
  const opening = rows.find(beginsAct) ?? null;
  return opening?.kind === 'own-lesson' && opening !== rows[0] ? null : opening;
}

/** The ready set-up with which a round begins. */
export function firstSetupOf({ part, steps }: Pick<ItemOf<'round'>, 'part' | 'steps'>): SetupId {
  return steps?.find((step) => step !== 'compare') ?? (findLiveRound(part) ?? OPENING_ROUNDS[0]).setup;
}
