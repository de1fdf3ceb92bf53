import { hasBegun, isTaught, staysSameRow, type ClassRow } from '#shared/plans/class-rows.ts';
import type { PartsHad } from '#shared/plans/minutes.ts';
import { parsePlan, PlanError } from '#shared/plans/parse-plan.ts';
import { partOf, rowsOf, stepOf } from '#shared/plans/rows.ts';
import { pdfFilesOf } from '#shared/plans/slides.ts';
import { PLAN_VERSION, type PlanItem, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { itemTitle } from '#shared/plans/titles.ts';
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
import { addClassPdfs } from '#client/src/features/own-classes/pdf-use.ts';
import { t } from './messages.ts';

/** Typing a title would otherwise rewrite the class's file for every letter. */
const SAVE_AFTER_MS = 400;

/** A class's own copy of its plan. Changes are applied to the server's latest copy, so two computers lose nothing. */
export class ClassPlanSource implements EditablePlan {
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

  get rows(): readonly ClassRow[] {
    return this.progress.rows;
  }

  /** The plan's own rows count only for the rows after them, so those that were taught are left out. */
  get had(): PartsHad {
    const { given, revealedSetups } = this.progress;
    const taught = this.rows.filter(isTaught).map(({ item }) => item);
    return {
      given: given.filter((part) => !taught.some((item) => partOf(item) === part)),
      revealedSetups: revealedSetups.filter((setup) => !taught.some((item) => stepOf(item) === setup)),
    };
  }

  get isSaved(): boolean {
    return this.#unsavedEdits.length === 0;
  }

  get status(): string {
    return t(this.failure !== null ? 'notSaved' : this.isSaved ? 'savedInClass' : 'saving');
  }

  change(edit: PlanEdit): void {
    const changed = parsePlan(edit(this.plan));
    const refusal = refusalOf(this.plan, changed, this.rows);
    if (refusal !== null) throw refusal;
    this.plan = changed;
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
      const { saved, refusal } = withAllowedEdits(latest, edits, progress.rows);
      await storeTeachingPlan(this.code, this.#secret, parsePlan(saved));
      addClassPdfs(this.code, pdfFilesOf(saved.items));
      this.#unsavedEdits = this.#unsavedEdits.slice(edits.length);
      this.plan = applyEdits(saved, this.#unsavedEdits);
      this.progress = await fetchProgress(this.code, this.#secret);
      this.failure = refusal?.message ?? null;
    } catch (error) {
      this.failure = t('class.notSaved', { reason: reasonOf(error) });
    }
  }
}

/** Resolves to the reason if the class's plan cannot be opened. */
export async function openClassPlan(code: string): Promise<ClassPlanSource | PlanError> {
  const secret = new InstructorKey(code).known;
  if (secret === null) return new PlanError(t('class.locked'));
  try {
    return new ClassPlanSource(code, secret, await fetchProgress(code, secret));
  } catch (error) {
    return new PlanError(reasonOf(error));
  }
}

/** A row may have been taught since the teacher changed it here. Such a change is dropped, and the others are kept. */
function withAllowedEdits(
  plan: TeachingPlan,
  edits: readonly PlanEdit[],
  rows: readonly ClassRow[],
): { saved: TeachingPlan; refusal: PlanError | null } {
  let saved = plan;
  let refusal: PlanError | null = null;
  for (const edit of edits) {
    const changed = edit(saved);
    const problem = refusalOf(saved, changed, rows);
    if (problem === null) saved = changed;
    refusal ??= problem;
  }
  return { saved, refusal };
}

/** Null unless a change rewords or removes a row that has been taught, or puts such rows in another order. */
function refusalOf(before: TeachingPlan, after: TeachingPlan, rows: readonly ClassRow[]): PlanError | null {
  const taughtIn = (plan: TeachingPlan): PlanItem[] =>
    rowsOf(plan).filter(({ id }) => hasBegun(rows.find(({ item }) => item.id === id)));
  const kept = taughtIn(after);
  const changed = taughtIn(before).find((row, index) => {
    const other = kept[index];
    const progress = rows.find(({ item }) => item.id === row.id);
    return other?.id !== row.id || !staysSameRow(row, progress, other);
  });
  return changed === undefined ? null : new PlanError(t('class.taught', { title: itemTitle(changed) }));
}

function reasonOf(error: unknown): string {
  if (!(error instanceof HttpError || error instanceof PlanError)) throw error;
  return error.message === '' ? t('class.unreachable') : error.message;
}
