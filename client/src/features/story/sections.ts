import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
import { taskNumber } from '#shared/boards/canvas/regions/setups.ts';
import type { ActChapter, Chapter, ComparisonChapter, LessonChapter, OwnPart } from '#shared/story/model.ts';
import { shortTitle } from '#client/src/text/format.ts';
import { choiceTakeaway, conclusionOf, isOfRegions } from '../boards/canvas/comparison/comparison-text.ts';
import { withWhatIf } from '../boards/canvas/what-if/result-text.ts';
import { roundTitle } from '../round/round-title.ts';
import { pagesOf } from './boards/boards.ts';
import { lessonSteps } from './lesson-steps.ts';
import { t } from './messages.ts';
import { totalNotes } from './own-marks.ts';
import { questionSection, slidesSection } from './teacher-sections.ts';
import { isTeachersOwn, questionsOf } from './questions.ts';
import { roundSteps } from './round-steps.ts';
import { freePlaySteps } from './run-steps.ts';
import { quotedScopeOf, plain, type Note, type Question, type Section, type StoryStep } from './step.ts';
import type { LoadedStory } from './story-loader.svelte.ts';

/** A story as one reader sees it. Of several clusters, a student gets their own. */
export function sectionsOf(loaded: LoadedStory): Section[] {
  const { story, own } = loaded;
  const partIn = ({ id }: Chapter): OwnPart | null =>
    own?.parts.find(({ chapter }) => chapter === id) ?? null;
  const isElsewhere = (chapter: Chapter): boolean =>
    chapter.kind === 'round' &&
    partIn(chapter) === null &&
    story.chapters.some(
      (other) => other.act === chapter.act && other.kind === 'round' && partIn(other) !== null,
    );
  const chapters = story.chapters
    .filter((chapter) => !isElsewhere(chapter))
    .map((chapter) => inOwnCluster(chapter, partIn(chapter)));
  const wasPresent = ({ act }: Chapter): boolean =>
    chapters.some((chapter) => chapter.act === act && partIn(chapter) !== null);
  const sections = chapters.flatMap((chapter): Section | [] => {
    const [part, questions] = [partIn(chapter), questionsOf(chapter, chapters, own)];
    if (chapter.kind === 'slides') return slidesSection(chapter);
    if (chapter.kind === 'question') return questionSection(chapter, questions) ?? [];
    const { steps, outcome } = stepsOf(chapter, part, questions);
    const notices: Note[] = [
      ...(chapter.state === 'ready' ? [] : [{ kind: 'problem', text: t(`state.${chapter.state}`) } as const]),
      ...(own !== null && !own.isPreparing && !wasPresent(chapter)
        ? [{ kind: 'own', text: t('absent') } as const]
        : []),
    ];
    const title = chapterTitle(chapter);
    const textScope = chapter.kind === 'lesson' ? quotedScopeOf(chapter) : undefined;
    const [first = { key: 'notice', entrance: 'step', heading: title, notes: [], questions }, ...rest] =
      steps;
    return {
      id: chapter.id,
      chapter,
      title,
      own: part,
      questions,
      textScope,
      outcome: [...notices, ...outcome],
      steps: [{ ...first, notes: [...notices, ...first.notes] }, ...rest],
    };
  });
  return sections.length === 0 ? [] : [...sections, endingOf(loaded)];
}

function inOwnCluster(chapter: Chapter, part: OwnPart | null): Chapter {
  if (part?.cluster === undefined || (chapter.kind !== 'lesson' && chapter.kind !== 'free-play'))
    return chapter;
  return { ...chapter, ...part.cluster, recording: part.recording };
}

/** Whether it is a lesson that was given in a language of its own, in which the whole chapter is then shown. */
export function hasOwnLanguage(
  chapter: Chapter | null,
): chapter is LessonChapter & { readonly language: string } {
  return chapter?.kind === 'lesson' && chapter.language !== undefined;
}

/** A chapter's name, as the class knew it. */
export function chapterTitle(chapter: ActChapter): string {
  const system = shortTitle(chapter.system);
  if (chapter.kind === 'lesson') return chapter.title;
  if (chapter.kind === 'comparison')
    return t(isOfRegions(chapter.comparison.runs) ? 'title.twoSystems' : 'title.comparison');
  if (chapter.kind === 'board') return chapter.setup === null ? system : roundTitle(chapter.setup);
  if (system === '') return t('title.unknown', { number: chapter.act });
  if (chapter.kind === 'free-play') return t('title.freePlay', { system, workload: chapter.workload });
  const { setup, task, attempt, cluster, whatIf } = chapter;
  const name = withWhatIf(
    setup === null ? t('title.picture', { system }) : roundTitle(setup, chapter.paintingSteps),
    whatIf?.id,
  );
  const round = task === undefined ? name : t('title.task', { title: name, number: taskNumber(task.id) });
  const title = attempt === 1 ? round : t('title.attempt', { title: round, attempt });
  return cluster === null ? title : t('title.cluster', { title, cluster });
}

function stepsOf(
  chapter: ActChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  if (chapter.kind === 'lesson') return lessonSteps(chapter, own, questions);
  if (chapter.kind === 'free-play') return freePlaySteps(chapter, own, questions);
  // The teacher's own questions are no part of a round's result, so they follow all of its steps.
  const polls = questions.filter(isTeachersOwn);
  const ofRound = questions.filter((question) => !isTeachersOwn(question));
  const { steps, outcome } = playedSteps(chapter, own, ofRound);
  if (polls.length === 0) return { steps, outcome };
  const heading = t('lesson.questions');
  return {
    steps: [...steps, { key: 'questions', entrance: 'step', heading, notes: [], questions: polls }],
    outcome,
  };
}

function playedSteps(
  chapter: Exclude<ActChapter, { kind: 'lesson' | 'free-play' }>,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  switch (chapter.kind) {
    case 'round':
      return roundSteps(chapter, own, questions);
    case 'board':
      return pagesOf(chapter)?.steps(chapter, own, questions) ?? { steps: [], outcome: [] };
    case 'comparison':
      return comparisonSteps(chapter, own, questions);
  }
}

function comparisonSteps(
  chapter: ComparisonChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  const { comparison, choices } = chapter;
  const conclusion = conclusionOf(comparison.runs.map((run) => ({ ...run, sacrifice: sacrificeOf(run) })));
  const heading = (own?.outcomes?.length ?? 0) > 0 ? 'comparison.heading' : 'comparison.classHeading';
  const step: StoryStep = {
    key: 'comparison',
    entrance: 'step',
    heading: t(isOfRegions(comparison.runs) ? 'comparison.twoSystems' : heading),
    figure: { kind: 'comparison', chapter, own },
    notes: [{ kind: 'takeaway', text: conclusion }],
  };
  const votes = questions.flatMap((question): StoryStep[] => {
    const choice = choices.find(({ use }) => use === question.about);
    if (choice === undefined) return [];
    const notes: Note[] = [{ kind: 'takeaway', text: choiceTakeaway(choice) }];
    return [
      {
        key: choice.use,
        entrance: 'step',
        heading: question.text,
        figure: { kind: 'votes', question, showsAnswer: false },
        notes,
      },
    ];
  });
  return { steps: [step, ...votes], outcome: [plain(conclusion)] };
}

function endingOf({ story, own }: LoadedStory): Section {
  const marks = own === null ? [] : totalNotes(own);
  // In a class that goes on, the theorem would give a prediction away.
  const isKnown = story.isOver || story.chapters.some(({ kind }) => kind === 'comparison');
  const theorem: Note[] = [
    { kind: 'takeaway', text: t('cap.theorem') },
    ...(['c', 'a', 'p'] as const).map((letter) => plain(t.parts(`cap.${letter}`))),
  ];
  const step: StoryStep = {
    key: 'ending',
    entrance: 'step',
    heading: t(isKnown ? 'cap.heading' : 'soFar'),
    notes: [...(isKnown ? theorem : []), ...marks],
  };
  return {
    id: 'end',
    chapter: null,
    title: t('title.ending'),
    own: null,
    questions: [],
    outcome: [],
    steps: [step],
  };
}
