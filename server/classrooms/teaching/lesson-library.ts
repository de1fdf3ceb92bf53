import { currentEngine } from '#shared/engine/engines.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { loadLessonFile } from '#shared/lessons/load.ts';
import { inBuiltInTranslation } from '#shared/lessons/translated.ts';
import { parseLesson, validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { limitError } from '#shared/teaching/checks/limit-error.ts';
import type { RehearsalSummary } from '#shared/teaching/rehearsal/rehearsal-summary.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { builtInLanguageFor, loadLanguage } from '#shared/text/scope.ts';
import { JobAborted } from '#server/jobs/errors.ts';
import type { Jobs } from '#server/jobs/pool.ts';

/** A class keeps all translations of a file, so that its teacher can still choose another. */
export function withTranslationsOf({ translations }: Lesson, translated: Lesson): Lesson {
  return translations === undefined ? translated : { ...translated, translations };
}

/** Finds the built-in lessons, checks lesson files, and keeps the rehearsals of both for as long as they are in use. */
export class LessonLibrary {
  readonly #nodesMax: number;
  readonly #builtIn = new Map<string, Lesson>();
  readonly #afterLiveRound = new Map<string, Lesson>();
  readonly #translations = new Map<Lesson, Map<string, Lesson>>();
  readonly #rehearsals = new WeakMap<Lesson, RehearsalSummary>();

  constructor(nodesMax: number) {
    this.#nodesMax = nodesMax;
  }

  /**
   * `given`: the ID of a built-in lesson, or a lesson file. It is translated into `language` if it has that translation.
   * Throws LessonError, QueueFull and Cancelled.
   */
  async load(given: unknown, jobs: Jobs, language?: string): Promise<Lesson> {
    if (typeof given === 'string') return this.#translate(await this.#find(given), language);
    const file = validateLesson(given, this.#nodesMax);
    const lesson = withTranslationsOf(file, inOwnTranslation(file, language));
    if (lesson.language !== undefined) await loadLanguage(lesson.language);
    try {
      this.#rehearsals.set(lesson, await jobs.run('checkFile', lesson));
    } catch (error) {
      throw error instanceof JobAborted ? limitError(error.resource, error.place) : error;
    }
    return lesson;
  }

  /** A built-in lesson, for a class that has played the live round before it. Throws LessonError. */
  async afterLiveRound(id: string, language?: string): Promise<Lesson> {
    const full = await this.#find(id);
    const lesson = this.#afterLiveRound.get(id) ?? parseLesson(afterLiveRound(full));
    this.#afterLiveRound.set(id, lesson);
    return this.#translate(lesson, language);
  }

  /**
   * The languages of the built-in lesson that an untranslated lesson is a copy of, or none. They would translate only
   * part of a copy that a teacher has edited, or that was stored before the lesson was reworded.
   */
  async builtInLanguagesOf(source: Lesson): Promise<string[]> {
    const languages = languagesOfBuiltIn(source.id);
    const hasOwnLanguages = source.language !== undefined || source.translations !== undefined;
    if (hasOwnLanguages || languages.length === 1) return [];
    const lines = linesOf(source);
    const hasEveryLine = (builtIn: Lesson): boolean => {
      const known = new Set(linesOf(builtIn).map(({ text }) => text));
      return lines.every(({ text }) => known.has(text));
    };
    const isCopy =
      hasEveryLine(await this.#find(source.id)) || hasEveryLine(await this.afterLiveRound(source.id));
    return isCopy ? languages : [];
  }

  /** The lesson as bots play it on an engine; null if they cannot. Throws what `Jobs.run` throws. */
  async rehearsalOf(lesson: Lesson, engine: number, jobs: Jobs): Promise<RehearsalSummary | null> {
    const isCurrent = engine === currentEngine.number;
    const known = isCurrent ? this.#rehearsals.get(lesson) : undefined;
    if (known !== undefined) return known;
    const rehearsal = await jobs.run('rehearseLesson', { lesson, engine }, [engine]);
    if (rehearsal !== null && isCurrent) this.#rehearsals.set(lesson, rehearsal);
    return rehearsal;
  }

  /** Classes share one object for each translation, and so its plan and rehearsal. */
  async #translate(lesson: Lesson, language: string | undefined): Promise<Lesson> {
    const tag = builtInLanguageFor(language)?.tag;
    if (tag === undefined) return lesson;
    const known = this.#translations.get(lesson) ?? new Map<string, Lesson>();
    this.#translations.set(lesson, known);
    const translated = known.get(tag) ?? (await inBuiltInTranslation(lesson, tag));
    // Another class may have translated it meanwhile.
    if (!known.has(tag)) known.set(tag, translated);
    return known.get(tag) ?? translated;
  }

  async #find(id: string): Promise<Lesson> {
    const file = await loadLessonFile(id);
    if (file === undefined) throw new LessonError('', `there is no lesson ${id}`);
    const lesson = this.#builtIn.get(id) ?? parseLesson(file);
    this.#builtIn.set(id, lesson);
    return lesson;
  }
}
