import { findLiveRound } from '#shared/lessons/courses.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { liveRoundTitle } from '#shared/lessons/titles.ts';
import { skillTitle } from '#shared/practice/skill-ids.ts';
import { inEnglish } from '#shared/text/catalogue.ts';
import { skillOfPart } from '#client/src/features/practice/course-skills.ts';
import { questionsOf, type LessonResult, type ResultFile } from '#client/src/features/results/result-file.ts';
import { entry } from './entry.ts';
import { t } from './messages.ts';

/* What the files of a class say about the homework that was set, which gives the table its columns. */

/** The live class is the only round with marks: one for the prediction in each of its three paintings. */
const LIVE_CLASS = { id: 'live-class', questionCount: 3 };

export type Version = string | undefined;

/** One question of one version of a lesson, or one design. A design earns no marks, so all versions share its column. */
export type Column = { readonly title: string; readonly text: string };

/** A lesson, a live round or a skill in one assignment. */
export class Part {
  readonly assignment: string | undefined;
  readonly id: string;
  /** It names the assignment if the table has several. */
  readonly title: string;
  /** Oldest first, going by the first file that has each. */
  readonly versions: Version[] = [];
  /** Files without a version mark one answer differently. */
  hasTwoKeys = false;
  readonly #builtInCount: number;
  readonly #results: LessonResult[] = [];
  readonly #columns = new Map<Version, Map<string, Column>>();
  readonly #designColumns = new Map<string, Column>();
  /** For files without a version: the first mark that each answer to each question got. */
  readonly #firstMarks = new Map<string, boolean | null>();

  constructor(assignment: string | undefined, id: string, title: string, namesAssignment: boolean) {
    this.assignment = assignment;
    this.id = id;
    this.title = namesAssignment
      ? t('table.qualified', { title, detail: assignmentName(assignment) })
      : title;
    const builtIn = [...LESSON_SUMMARIES, LIVE_CLASS].find((known) => known.id === id);
    this.#builtInCount = title === builtInTitle(id) ? (builtIn?.questionCount ?? 0) : 0;
  }

  get columns(): Column[] {
    return this.versions.flatMap((version) => [...(this.#columns.get(version)?.values() ?? [])]);
  }

  get designColumns(): Column[] {
    return [...this.#designColumns.values()];
  }

  /** Everybody's score is out of this number, however far they came. Of several versions, the longest decides. */
  get questionCount(): number {
    if (this.versions.length === 0) return this.#builtInCount;
    return Math.max(...this.versions.map((version) => this.#questionCountIn(version)));
  }

  /** Results must come in the order in which they were saved. */
  add(result: LessonResult): void {
    const { version } = result;
    this.#results.push(result);
    if (!this.versions.includes(version))
      this.versions.splice(version === undefined ? 0 : Infinity, 0, version);
    if (version !== undefined) return;
    for (const [key, { answer, isRight }] of questionsOf(result))
      if (answer !== null)
        this.hasTwoKeys ||= entry(this.#firstMarks, `${key}\n${answer}`, () => isRight) !== isRight;
  }

  /** Call it once all results have been added, because its title depends on whether there are other versions. */
  columnOf(version: Version, key: string, text: string): Column {
    const columns = entry(this.#columns, version, () => new Map());
    return entry(columns, key, () => {
      const versioned = t('table.qualified', { title: this.title, detail: versionName(version) });
      return { title: this.versions.length > 1 ? versioned : this.title, text };
    });
  }

  designColumnOf(key: string, text: string): Column {
    return entry(this.#designColumns, key, () => ({ title: this.title, text }));
  }

  #questionCountIn(version: Version): number {
    const results = this.#results.filter((result) => result.version === version);
    const answers = results.flatMap((result) => [...questionsOf(result)]);
    const graded = new Set(answers.flatMap(([key, { isRight }]) => (isRight === null ? [] : key)));
    const finished = results.filter(({ isFinished }) => isFinished);
    const settled = new Set([...graded, ...finished.flatMap((result) => [...questionsOf(result).keys()])]);
    // A file may not state the count, but a finished lesson has all its questions.
    const unstated = finished.length > 0 ? 0 : this.#builtInCount;
    const stated =
      results.find(({ questionCount }) => questionCount !== undefined)?.questionCount ?? unstated;
    // A question that no finished run has decided could earn nobody a mark.
    return graded.size + Math.max(0, stated - settled.size);
  }
}

/** The parts of all assignments in a table. */
export class AssignedParts {
  /** By their day. Links without an assignment ID count as one assignment, which comes first. */
  readonly assignments: readonly (string | undefined)[];
  readonly #parts = new Map<string, Part>();

  /** `files`: in the order in which they were saved. */
  constructor(files: readonly ResultFile[]) {
    const ids = new Set(files.map(({ assignment }) => assignment));
    this.assignments = [...ids]
      .map((id) => id ?? '')
      .sort()
      .map((id) => id || undefined);
    for (const { assignment, lessons } of files)
      for (const result of lessons) this.partOf(assignment, result).add(result);
    // A later release may have retitled a lesson that somebody has started.
    const started = new Set([...this.#parts.values()].map(({ assignment, id }) => `${assignment} ${id}`));
    for (const { assignment, notStarted = [] } of files)
      for (const id of notStarted) {
        const title = started.has(`${assignment} ${id}`) ? null : builtInTitle(id);
        if (title !== null) this.partOf(assignment, { id, title });
      }
  }

  get all(): Part[] {
    const { compare } = new Intl.Collator();
    return [...this.#parts.values()].sort(
      (a, b) =>
        compare(a.assignment ?? '', b.assignment ?? '') || compare(a.id, b.id) || compare(a.title, b.title),
    );
  }

  /** A teacher's edited copy of a lesson may keep its ID, so the title tells them apart. */
  partOf(assignment: string | undefined, { id, title }: Pick<LessonResult, 'id' | 'title'>): Part {
    const key = JSON.stringify([assignment, id, title]);
    return entry(this.#parts, key, () => new Part(assignment, id, title, this.assignments.length > 1));
  }
}

export function assignmentName(assignment: string | undefined): string {
  return assignment ?? t('table.noAssignment');
}

export function versionName(version: Version): string {
  return version === undefined ? t('table.unknownVersion') : t('table.version', { version });
}

/** As result files have it. Null for an ID that this release does not know. */
function builtInTitle(id: string): string | null {
  const [skill, round] = [skillOfPart(id), findLiveRound(id)];
  if (skill !== null) return inEnglish(() => skillTitle(skill));
  if (round !== null) return inEnglish(() => liveRoundTitle(round.id));
  return LESSON_SUMMARIES.find((lesson) => lesson.id === id)?.title ?? null;
}
