import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { LessonPosition } from '#shared/teaching/progress/lesson-progress.ts';
import { planOf, rolesOf } from '#shared/teaching/planning/plan.ts';
import { pointsOf } from './lesson-points.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { Act } from '../classroom-state.ts';
import type { AnyVersion, Version1, Version2, Version3, Version4, Version5 } from '../file-versions.ts';
import { LessonTable } from '../lesson-table.ts';
import { participantsOf } from '../participants.ts';
import { numberOf } from '../records.ts';
import { EMPTY_SEQUENCE } from '../sequence/stored-sequence.ts';
import { withTopic } from './earlier-topics.ts';

/** `id`: the classroom's, which is that of its first recording. */
export function migrate(file: AnyVersion, id: string): Version5 {
  if (file.version === 1) return migrate(fromVersion1(file, id), id);
  if (file.version === 2) return migrate(fromVersion2(file), id);
  if (file.version === 4) return fromVersion4(file);
  if (file.version === 5) return file;
  const steps = [withMotionInClass, withTopics, withQuestionsBefore, withMergesByRule];
  return fromVersion4(fromVersion3(steps.reduce((converted, step) => step(converted), file)));
}

/** The highest person number in a file that did not store it. */
export function highestPersonIn({ people, former = [], asked }: Version5, acts: readonly Act[]): number {
  const voters = asked
    .map(votedQuestion)
    .flatMap(({ votes }) => votes.flatMap((round) => Object.keys(round)));
  const participants = acts.flatMap(participantsOf).flatMap((sitting) => sitting.people);
  const records = [...people, ...former].map(({ id }) => id);
  return [...records, ...voters, ...participants].reduce((max, id) => Math.max(max, numberOf(id)), 0);
}

/** The sequence depends on the whole class, so `earlierSequenceOf` builds it from the finished state. */
function fromVersion4(file: Version4): Version5 {
  return { ...file, version: 5, sequence: EMPTY_SEQUENCE };
}

/** The plan depends on the whole class, so `convertPlan` takes it from the finished state. */
function fromVersion3({ plan: _, ...file }: Version3): Version4 {
  const table = new LessonTable();
  const acts = file.acts.map(({ lesson: label, ...act }) => {
    if (label === undefined) return act;
    const { position, ...rest } = label;
    return { ...act, lesson: { ...rest, ...(position && { position: table.indexed(position) }) } };
  });
  const lesson = file.lesson && table.indexed(file.lesson);
  return {
    ...file,
    version: 4,
    lessons: table.lessons,
    acts,
    lesson,
  };
}

/** The canvas had a switch of its own for the wall's animations, which each round passed on to the next. */
function withMotionInClass(file: Version3): Version3 {
  const lastCanvas = file.acts.findLast(({ canvas }) => canvas !== undefined)?.canvas;
  const acts = file.acts.map((act) => {
    if (act.canvas === undefined) return act;
    const { skipsMotion: _, ...canvas } = act.canvas;
    return { ...act, canvas };
  });
  return { ...file, acts, ...(lastCanvas?.skipsMotion === true && { skipsMotion: true }) };
}

function withTopics(file: Version3): Version3 {
  const asked = file.asked.map((one) =>
    one.role === null ? { ...one, question: withTopic(one.question) } : one,
  );
  return { ...file, asked };
}

/** Up to release 0.6.0, a student's record did not say when they joined, but that of an earlier seat says when they left. */
function withQuestionsBefore(file: Version3): Version3 {
  const { former } = file;
  if (former === undefined) return file;
  const complete = <Person extends Pick<Version3['people'][number], 'id' | 'name' | 'questionsBefore'>>(
    person: Person,
  ): Person => {
    const earlierSeat = former.findLast(
      ({ id, name }) => name === person.name && numberOf(id) < numberOf(person.id),
    );
    const questionsBefore = person.questionsBefore ?? earlierSeat?.questionsAsked ?? 0;
    return questionsBefore === 0 ? person : { ...person, questionsBefore };
  };
  return { ...file, people: file.people.map(complete), former: former.map(complete) };
}

/** Up to release 1.2.0, a merge could hand out every cell to students. Such a merge now finishes by the rule. */
function withMergesByRule(file: Version3): Version3 {
  const acts = file.acts.map((act) => {
    if (act.cellMerge === undefined) return act;
    const { handsOutAll: _, ...cellMerge } = act.cellMerge;
    return { ...act, cellMerge };
  });
  return { ...file, acts };
}

function fromVersion1({ seats, ...rest }: Version1, id: string): Version2 {
  const people = seats.map(({ node, ...person }, i) => {
    return { id: `p${i + 1}`, ...person, places: [{ cluster: id, node }] };
  });
  return { ...rest, version: 2, acts: [{ clusters: [id], overflow: 'refuse' }], people };
}

function fromVersion2({ asked: stored = [], lesson: given, ...rest }: Version2): Version3 {
  const last = stored.at(-1);
  const shown = last === undefined || last.is === 'away' ? null : stored.length - 1;
  const asked = stored.map(({ closedAt, is, ...one }): AskedQuestion => {
    const moments = Object.entries(closedAt ?? {}).map(([id, at]) => [id, { at, isBroken: false }] as const);
    const wasGraded = Object.keys(one.grades).length > 0;
    const state = is !== 'away' ? is : wasGraded ? 'graded' : 'closed';
    return { ...one, role: null, is: state, askedAt: Object.fromEntries(moments), changed: [] };
  });
  if (given === undefined) return { ...rest, version: 3, asked, shown, lesson: null };

  const { lesson } = given;
  const plan = planOf(lesson);
  const act = rest.acts.length;
  // Version 2 did not store how far a point had got, so the one that began last counts as finished.
  const reached = pointsOf(plan)[given.point]?.lastSlide ?? 0;
  const step = plan.slides[reached]?.stepsEnd ?? 0;
  const timelines = (rest.acts.at(-1)?.clusters ?? []).map((id) => [id, { step, offset: null }] as const);
  const position: LessonPosition = {
    lesson,
    reached,
    shown: reached,
    firstCard: step,
    timelines: Object.fromEntries(timelines),
  };
  const own =
    reached < plan.questionSlide ? -1 : asked.findLastIndex(({ question }) => question.lesson === lesson.id);
  const label = { id: lesson.id, title: lesson.words.title, roles: rolesOf(plan) };
  return {
    ...rest,
    version: 3,
    acts: rest.acts.map((one, i) => (i === act - 1 ? { ...one, lesson: label } : one)),
    asked: asked.map((one, i): AskedQuestion =>
      i === own ? { ...one, role: { act, kind: 'prediction' } } : one,
    ),
    shown,
    lesson: position,
  };
}
