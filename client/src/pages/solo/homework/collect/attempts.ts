import { mergeResults, questionsOf, type LessonResult, type Question } from '../result-file.ts';

/** One student's results for one lesson, with an entry for each version of it that they did. */
export class Attempts {
  readonly all: LessonResult[] = [];
  /** Two files give different answers to one question. */
  hasChangedAnswer = false;

  /** Results must come in the order in which they were saved. */
  add(result: LessonResult): void {
    const index = this.all.findLastIndex((earlier) => isSameVersion(earlier, result));
    const earlier = this.all[index];
    if (earlier === undefined) return void this.all.push(result);
    this.hasChangedAnswer ||= disagree(earlier, result, isOtherAnswer);
    this.all[index] = mergeResults(earlier, result);
  }

  /** The newest version that the student finished, or else began. `versions`: of the whole class, oldest first. */
  counted(versions: readonly (string | undefined)[]): LessonResult | undefined {
    const ranked = this.all.toSorted((a, b) => versions.indexOf(a.version) - versions.indexOf(b.version));
    return ranked.findLast(({ isFinished }) => isFinished) ?? ranked.at(-1);
  }
}

/** In two languages the same choice reads differently, so only its mark can show a change. */
function isOtherAnswer(a: Question, b: Question): boolean {
  return a.language === b.language ? a.answer !== b.answer : a.isRight !== b.isRight;
}

/** Files of release 0.3 name no version. There, one answer with two marks shows that the key has changed. */
function isSameVersion(a: LessonResult, b: LessonResult): boolean {
  if (a.version !== undefined && b.version !== undefined) return a.version === b.version;
  return !disagree(a, b, (one, other) => one.answer === other.answer && one.isRight !== other.isRight);
}

function disagree(a: LessonResult, b: LessonResult, differ: (a: Question, b: Question) => boolean): boolean {
  const others = questionsOf(b);
  return [...questionsOf(a)].some(([key, question]) => differ(question, others.get(key) ?? question));
}
