import { stepsOf, type PartsHad } from '#shared/plans/minutes.ts';
import { parsePlan, PlanError } from '#shared/plans/parse-plan.ts';
import { PLAN_VERSION, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { fetchProgress } from '#client/src/net/progress.ts';
import { HttpError } from '#client/src/net/reply.ts';
import { storeTeachingPlan } from '#client/src/net/teaching-plan.ts';
import {
  applyEdits,
  newId,
  type EditablePlan,
  type PlanEdit,
} from '#client/src/features/own-plans/editable-plan.ts';
import { t } from './messages.ts';

/** Typing a title would otherwise rewrite the class's file for every letter. */
const SAVE_AFTER_MS = 400;

/** A class's own copy of its plan. Changes are applied to the server's latest copy, so two computers lose nothing. */
export class ClassPlan implements EditablePlan {
  readonly code: string;
  plan: TeachingPlan;
  progress: ClassProgress;
  failure: string | null = $state(null);
  readonly #secret: string;
  #unsavedEdits: readonly PlanEdit[] = $state.raw([]);
  #timer: ReturnType<typeof setTimeout> | undefined;
  #saving = Promise.resolve();

  constructor(code: string, secret: string, progress: ClassProgress) {
    this.code = code;
    this.#secret = secret;
    this.progress = $state.raw(progress);
    this.plan = $state.raw(
      progress.teachingPlan ?? { version: PLAN_VERSION, id: newId(), title: '', items: [] },
    );
  }

  get started(): readonly string[] {
    return this.progress.started;
  }

  /** The plan's own items count only for the items after them, so those that were started are left out. */
  get had(): PartsHad {
    const { given, revealedSetups } = this.progress;
    const started = this.plan.items.filter(({ id }) => this.started.includes(id));
    const steps: readonly string[] = started.flatMap(stepsOf);
    return {
      given: given.filter((part) => !started.some((item) => 'part' in item && item.part === part)),
      revealedSetups: revealedSetups.filter((setup) => !steps.includes(setup)),
    };
  }

  get isSaved(): boolean {
    return this.#unsavedEdits.length === 0;
  }

  get status(): string {
    return t(this.failure !== null ? 'notSaved' : this.isSaved ? 'savedInClass' : 'saving');
  }

  change(edit: PlanEdit): void {
    this.plan = parsePlan(edit(this.plan));
    this.#unsavedEdits = [...this.#unsavedEdits, edit];
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), SAVE_AFTER_MS);
  }

  save(): void {
    void this.flush();
  }

  /** Resolves once every change so far is saved, or has failed. */
  flush(): Promise<void> {
    this.#saving = this.#saving.then(() => this.#send());
    return this.#saving;
  }

  async #send(): Promise<void> {
    const edits = this.#unsavedEdits;
    if (edits.length === 0) return;
    try {
      const progress = await fetchProgress(this.code, this.#secret);
      const latest = progress.teachingPlan ?? this.plan;
      if (latest.id !== this.plan.id) throw new PlanError(t('class.replaced'));
      const saved = parsePlan(applyEdits(latest, edits));
      await storeTeachingPlan(this.code, this.#secret, saved);
      this.#unsavedEdits = this.#unsavedEdits.slice(edits.length);
      this.plan = applyEdits(saved, this.#unsavedEdits);
      this.progress = progress;
      this.failure = null;
    } catch (error) {
      this.failure = t('class.notSaved', { reason: reasonOf(error) });
    }
  }
}

/** Resolves to the reason if the class's plan cannot be opened. */
export async function openClassPlan(code: string): Promise<ClassPlan | PlanError> {
  const secret = new InstructorKey(code).known;
  if (secret === null) return new PlanError(t('class.locked'));
  try {
    return new ClassPlan(code, secret, await fetchProgress(code, secret));
  } catch (error) {
    return new PlanError(reasonOf(error));
  }
}

function reasonOf(error: unknown): string {
  if (!(error instanceof HttpError || error instanceof PlanError)) throw error;
  return error.message === '' ? t('class.unreachable') : error.message;
}
