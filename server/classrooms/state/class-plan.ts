import { beginsAct, isAsked } from '#shared/plans/next-item.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import type { ClassroomFile } from './classroom-file.ts';
import type { ClassroomState } from './classroom-state.ts';
import type { StoredPlan } from './stored-plan.ts';

/** The plan of one classroom. Rounds, lessons and questions mark their items in their own write: see `withItemStarted`. */
export class ClassPlan {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  /** Null until the instructor has stored one. */
  get current(): StoredPlan | null {
    return this.#file.state.plan ?? null;
  }

  /**
   * Replaces the plan. `startedBefore` is given for a changed copy of the class's plan. It counts only if that plan was
   * derived, because a stored list may have grown while this write was waiting.
   */
  set(teachingPlan: TeachingPlan, startedBefore: readonly string[] | null, item?: string): Promise<void> {
    return this.#file.change((state) => {
      const kept = startedBefore === null ? null : (state.plan ?? { started: startedBefore });
      const started = (kept?.started ?? []).filter((id) => teachingPlan.items.some((one) => one.id === id));
      const changed = { ...state, plan: { ...kept, teachingPlan, started } };
      const isNewClass = state.acts.length === 1 && state.questions.asked.length === 0;
      return withItemStarted(isNewClass ? withPlanOnAct(changed) : changed, item);
    });
  }

  /** With null, it only ends a pause. */
  start(item: string | null): Promise<void> {
    return this.#file.append((state) => {
      if (state.plan === undefined) return state;
      const { pause: _, ...plan } = state.plan;
      return withItemStarted({ ...state, plan }, item ?? undefined);
    });
  }
}

/** Call it once the item's act is in the state. An item that the plan no longer has marks nothing. */
export function withItemStarted(state: ClassroomState, id: string | undefined): ClassroomState {
  const item = state.plan?.teachingPlan.items.find((one) => one.id === id);
  if (state.plan === undefined || item === undefined) return state;
  const plan = { ...state.plan, started: [...state.plan.started.filter((other) => other !== id), item.id] };
  if (beginsAct(item)) return withPlanOnAct({ ...state, plan });
  return item.kind === 'pause'
    ? { ...state, plan: { ...plan, pause: { item: item.id, act: state.acts.length } } }
    : { ...state, plan };
}

/** Call it once the item's question is in the state. */
export function withItemAsked(state: ClassroomState, id: string | undefined): ClassroomState {
  const started = withItemStarted(state, id);
  const item = started.plan?.teachingPlan.items.find((one) => one.id === id);
  const index = state.questions.shown;
  if (started.plan === undefined || item === undefined || !isAsked(item) || index === null) return started;
  return { ...started, plan: { ...started.plan, asked: { item: item.id, index } } };
}

/** Notes the plan on the current act, so that the class's page can name its meeting after the plan has been replaced. */
export function withPlanOnAct(state: ClassroomState): ClassroomState {
  const current = state.acts.at(-1);
  if (state.plan === undefined || current === undefined) return state;
  const { id, title } = state.plan.teachingPlan;
  return { ...state, acts: state.acts.with(-1, { ...current, plan: { id, title } }) };
}
