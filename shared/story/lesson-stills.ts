import type { TriedOption } from '../teaching/exercises/trial.ts';
import type { Lesson } from '../teaching/lesson.ts';
import { pathOf } from '../teaching/planning/forks.ts';
import { planOf } from '../teaching/planning/plan.ts';
import type { LessonPosition } from '../teaching/progress/lesson-progress.ts';
import type { Questions } from '../teaching/questions/asked-question.ts';
import type { RehearsalSummary } from '../teaching/rehearsal/rehearsal-summary.ts';
import { compareContent, stillContent } from '../teaching/rehearsal/rehearsed-content.ts';
import { isOwnScene } from '../teaching/slides/builder.ts';
import { defaultWords } from '../teaching/words.ts';
import type { LessonStill } from './model.ts';

/** The slides that a class has reached, each with the number of the question that it asked. */
export type SeenSlides = {
  readonly lesson: Lesson;
  readonly slides: readonly { readonly index: number; readonly question: number | null }[];
};

export function seenSlides(
  { lesson, reached }: Pick<LessonPosition, 'lesson' | 'reached'>,
  questions: Questions,
  act: number,
): SeenSlides {
  const plan = planOf(lesson);
  const slides = pathOf({ plan, questions, act })
    .filter((index) => index <= reached)
    .map((index) => {
      const kind = plan.slides[index]?.spec.kind;
      const asked = questions.asked.findLastIndex(
        ({ role, exercise, fork }) =>
          role?.act === act &&
          ((exercise ?? fork)?.slide === index ||
            (role.kind === 'prediction' && kind === 'question') ||
            (role.kind === 'apply' && kind === 'apply')),
      );
      return { index, question: asked === -1 ? null : asked + 1 };
    });
  return { lesson, slides };
}

export function stillsOf({ lesson, slides }: SeenSlides, rehearsal: RehearsalSummary): LessonStill[] {
  const plan = planOf(lesson);
  return slides.flatMap(({ index, question }): LessonStill[] => {
    const slide = plan.slides[index];
    if (slide === undefined || isOwnScene(slide.spec)) return [];
    const { spec, words } = slide;
    const rehearsed = { plan, slide, still: rehearsal.stills[index] };
    const { run, caption, outcome, scene } = stillContent(rehearsed);
    const scenesBefore = plan.slides.slice(0, index).filter((one) => isOwnScene(one.spec) && !one.isFree);
    const after = index > plan.resultSlide ? null : scenesBefore.length;
    const still = { slide: index, after, question, run, caption, lines: [], outcome, scene };
    if (question !== null) {
      // A name that the lesson gives to a run can give the answer away.
      const neutralName = run === defaultWords.mainRun ? run : null;
      return [{ ...still, run: neutralName, lines: words.given === undefined ? [] : [words.given] }];
    }
    if (spec.kind === 'compare') {
      const { checks, runs } = compareContent(rehearsed, spec, rehearsal.requests);
      const lines = runs.map(({ label, cells }) =>
        rowText(
          label,
          cells.map(({ text }, i) => ({ label: checks[i] ?? '', text })),
        ),
      );
      return checks.length === 0 ? [] : [{ ...still, run: null, scene: null, lines }];
    }
    const previous = plan.slides[index - 1]?.spec;
    if (previous?.kind === 'exercise' && 'cases' in previous.task) {
      // A team's trial may keep options back for a later round.
      if (previous.task.kind === 'team-trial' && !('show' in spec)) return [];
      const options = (rehearsal.stills[index - 1]?.exercise ?? []) as readonly TriedOption[];
      return [{ ...still, run: null, lines: options.map(({ text, cases }) => rowText(text, cases)) }];
    }
    return scene !== null && caption !== '' && spec.kind !== 'lobby' ? [still] : [];
  });
}

function rowText(row: string, cells: readonly { readonly label: string; readonly text: string }[]): string {
  return `${row} — ${cells.map(({ label, text }) => `${label}${label.endsWith('?') ? '' : ':'} ${text}`).join('; ')}`;
}
