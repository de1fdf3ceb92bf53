import type { QuestionView } from '#client/src/text/questions.ts';
import type { Scene } from '#shared/scene/scene.ts';
import type { ComparedRun, Slide, SlideContent, SlideQuestion } from '#shared/teaching/slide.ts';

type Content<Kind> = Extract<SlideContent, { kind: Kind }>;

export const JOIN = { code: 'K7M-2QD', joinUrl: 'http://192.168.178.23:3000/j/K7M2QD' };
export const TERM = {
  name: 'Quorum',
  definition: 'The majority of nodes that must store a write before it counts.',
};

export function slideOf(content: SlideContent, changes: Partial<Slide> = {}): Slide {
  const lesson = { id: '01-who-may-write', title: 'Quorums', minutes: 8 };
  return {
    lesson,
    index: 3,
    count: 9,
    section: 'run',
    isReview: false,
    hasPoll: false,
    repeats: 0,
    content,
    ...changes,
  };
}

export function questionOf(changes: Partial<SlideQuestion> = {}): SlideQuestion {
  return {
    text: 'The network splits. Which write succeeds?',
    kind: 'choice',
    choices: ['Neither', 'Only green, in the larger group', 'Only blue, at the leader', 'Both'],
    range: null,
    isOpen: true,
    round: 1,
    answered: 24,
    students: 30,
    ...changes,
  };
}

export function sceneContent(changes: Partial<Content<'scene'>> = {}): Content<'scene'> {
  return {
    kind: 'scene',
    caption: 'A partition splits the cluster.',
    outcome: null,
    hasOutcome: true,
    scene: null,
    run: null,
    isPlaying: false,
    waiting: [],
    tally: null,
    disturbance: null,
    goal: null,
    ...changes,
  };
}

export function resultContent(changes: Partial<Content<'result'>> = {}): Content<'result'> {
  return {
    kind: 'result',
    beat: null,
    headline: 'Only the majority can write.',
    question: questionOf({ isOpen: false }),
    rightChoice: 1,
    votes: [
      { counts: [3, 12, 9, 6], right: 12, voters: 30 },
      { counts: [1, 22, 5, 2], right: 22, voters: 30 },
    ],
    evidence: [
      {
        run: 'etcd',
        who: 'n1',
        action: 'Write blue',
        outcome: 'info',
        outcomeKind: 'unknown',
        got: null,
        error: 'request timed out',
      },
      { run: 'etcd', who: 'n4', action: 'Read', outcome: 'ok', outcomeKind: 'ok', got: 'green', error: null },
    ],
    scene: null,
    explanation: 'A write needs three of five nodes. Only the larger group has that many.',
    term: TERM,
    changed: 0,
    clusters: 6,
    goal: null,
    ...changes,
  };
}

export function runOf(
  label: string,
  holds: readonly (boolean | null)[],
  scene: Scene | null = null,
): ComparedRun {
  const cells = holds.map((one) => ({ holds: one, text: one === true ? 'Kept' : 'Lost' }));
  return { label, scene, cells, requests: { ok: 4, fail: 1, info: 0 } };
}

export function compareContent(runs: readonly ComparedRun[], checks: readonly string[]): Content<'compare'> {
  return { kind: 'compare', caption: 'The same partition.', outcome: null, checks, runs, term: null };
}

export function pollOf(changes: Partial<QuestionView> = {}): QuestionView {
  return {
    number: 1,
    vote: 1,
    text: 'Would you use this for a bank?',
    kind: 'choice',
    choices: ['Yes', 'No'],
    span: null,
    is: 'open',
    gradable: false,
    mine: null,
    answered: { count: 3, of: 5 },
    counts: null,
    right: null,
    isRight: null,
    by: null,
    why: null,
    ...changes,
  };
}
