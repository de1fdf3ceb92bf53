import type { Phase } from '#shared/round/phases.ts';
import type { AskedQuestion } from './questions/asked-question.ts';

export type Foreground =
  | 'case'
  | 'repeat'
  | 'poll'
  | 'challenge'
  | 'what-if'
  | 'lesson'
  | 'merge'
  | 'comparison'
  | 'cluster';

/** The activities for which the phone and the wall load their own screens. The others appear within a board or a lesson. */
export type ForegroundMode = Exclude<Foreground, 'poll' | 'what-if' | 'merge' | 'comparison' | 'cluster'>;

/** What a page knows of the class's activities. */
export type ActivityViews = {
  readonly question: {
    readonly number: number;
    readonly is: AskedQuestion['is'];
    readonly kind: string;
    readonly right?: readonly number[] | null;
    readonly why?: string | null;
    /** Set if its right answer is known from the start. */
    readonly quiz?: { readonly repeat: object | null };
  } | null;
  /** The slide, or a student's part in it. */
  readonly lesson: { readonly hasPoll: boolean; readonly whatIf?: readonly unknown[] } | null;
  readonly merge: { readonly phase: 'open' | 'discarded' | 'written' } | null;
  readonly hasChallenge: boolean;
  readonly hasCase?: boolean;
  /** The polls that the page's activity draws itself, by their numbers. */
  readonly ownPolls?: readonly { readonly number: number }[] | undefined;
  /** On any board. A phone's round counts as the cluster. */
  readonly round?: {
    readonly phase: Phase;
    readonly isPredictionShown?: boolean;
    readonly isPredictionOpen?: boolean;
  } | null;
};

/** A phone is never told of a partition, and a console keeps its controls whatever the cluster shows. */
export type Viewpoint =
  | { readonly role: 'instructor' }
  | { readonly role: 'student'; readonly isLookingBack: boolean }
  | { readonly role: 'screen'; readonly isLookingBack: boolean; readonly isPartitioned: boolean };

/** The current question, unless it is part of the lesson. */
export function pollOf<Question>(
  question: Question | null,
  lesson: ActivityViews['lesson'],
): Question | null {
  return lesson === null || lesson.hasPoll ? question : null;
}

/** A goal is reached by sending requests, so it takes no votes. */
export function takesVotes(question: ActivityViews['question']): boolean {
  return question?.is === 'open' && question.kind !== 'goal';
}

/** One of the guide's questions that the run was no fair test of, such as one about another cut. */
export function isVoid(question: ActivityViews['question']): boolean {
  return (
    question?.is === 'graded' &&
    typeof question.why === 'string' &&
    (question.right ?? []).every((clusters) => clusters === 0)
  );
}

/** The activity that a page shows. This is the only order of precedence among them. */
export function foregroundOf(
  { question: shown, ownPolls = [], lesson, merge, hasChallenge, hasCase = false, round }: ActivityViews,
  viewpoint: Viewpoint,
): Foreground {
  const question = ownPolls.some(({ number }) => number === shown?.number) ? null : shown;
  const poll = pollOf(question, lesson);
  const isPhone = viewpoint.role === 'student';
  // No cluster decides these, so they stay in front until they are dismissed.
  const isWallInPast = viewpoint.role === 'screen' && viewpoint.isLookingBack;
  if (hasCase && !isWallInPast) return 'case';
  if (question?.quiz !== undefined && !isWallInPast) return question.quiz.repeat === null ? 'poll' : 'repeat';
  if (isPhone && takesVotes(question)) return poll === null ? 'lesson' : 'poll';
  if (hasChallenge && poll === null) return 'challenge';
  if (viewpoint.role !== 'instructor' && viewpoint.isLookingBack) return 'cluster';
  if (lesson !== null) {
    if (poll !== null) return 'poll';
    return lesson.whatIf === undefined || isPhone ? 'lesson' : 'what-if';
  }
  // In free play, results are for the wall: students need their buttons.
  if (isPhone) return merge?.phase === 'open' ? 'merge' : 'cluster';
  const isCutShown = viewpoint.role === 'screen' && viewpoint.isPartitioned;
  if (isCutShown && isVoid(poll)) return 'cluster';
  // A closed poll waits for the cluster to decide it, unless the class has yet to finish the prediction beneath it.
  const isPollInFront = poll?.is !== 'closed' || round?.isPredictionOpen === true;
  // A round shows the votes on its prediction until the cut, and their result beside the picture.
  const isPredicting = poll?.is === 'open' || (poll?.is === 'revealed' && round?.phase === 'predict');
  if (poll !== null && (round?.isPredictionShown === true ? isPredicting : isPollInFront)) return 'poll';
  if (isCutShown) return 'cluster';
  if (merge !== null) return 'merge';
  return round?.phase === 'compare' ? 'comparison' : 'cluster';
}
