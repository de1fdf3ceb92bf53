import * as v from 'valibot';
import { failInvariant } from '#shared/base/assert.ts';
import { difference, patch, type Delta } from '#shared/base/delta.ts';
import { skeletonOf } from '#shared/classroom/lookalikes.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Act, ActLesson, ClassroomState, Details, Student } from './classroom-state.ts';
import { AnyVersion, Code, VERSION, type Version5 } from './file-versions.ts';
import { earlierGoalsOf } from './migrations/earlier-goals.ts';
import { LessonTable } from './lesson-table.ts';
import { highestPersonIn, migrate } from './migrations/migrate.ts';
import { convertPlan } from './migrations/earlier-plan.ts';
import { earlierSequenceOf } from './migrations/earlier-sequence.ts';
import { assertReadable, changedPartsOf } from './read-back.ts';
import { readRound, roundFields } from './round-fields.ts';

const WithCode = v.object({ code: Code });
const Newer = v.object({ version: v.pipe(v.number(), v.minValue(VERSION + 1)) });

/** Null if the text is not a classroom file of a known version. `id`: the classroom's. */
export function parseClassroomFile(text: string, id: string): ClassroomState | null {
  const parsed = v.safeParse(AnyVersion, withChanges(splitFile(text)));
  if (!parsed.success) return null;
  const file = migrate(parsed.output, id);
  const { code, secret, offered = [], namesShown, joinUrl = null, asked, shown } = file;
  const positions = [file.lesson, ...file.acts.map((act) => act.lesson?.position)];
  if (positions.some((position) => position && position.lesson >= file.lessons.length)) return null;
  const withLesson = <T extends { lesson: number }>(position: T): Omit<T, 'lesson'> & { lesson: Lesson } => ({
    ...position,
    lesson: file.lessons[position.lesson] ?? failInvariant('a position names a stored lesson'),
  });
  const acts = file.acts.map((stored): Act => {
    const { ref = null, results = null, lesson: storedLabel, canvas: _, plan, ...act } = stored;
    const round = readRound(stored);
    const common = {
      ...act,
      ref,
      results,
      ...(round && { round }),
      ...(plan && { plan: { id: plan.id, title: plan.title } }),
    };
    if (storedLabel === undefined) return { ...common, lesson: null };
    const { position, ...label } = storedLabel;
    return { ...common, lesson: { ...label, ...(position && { position: withLesson(position) }) } };
  });
  const students = file.people.map((stored): [PersonId, Student] => {
    const { id: person, name, ref = null, missedGoals: _missed, awaySince: _away, ...rest } = stored;
    return [person, { name, skeleton: skeletonOf(name), ref, ...rest }];
  });
  const state: ClassroomState = {
    code,
    secret,
    offered,
    namesShown,
    joinUrl,
    acts,
    lesson: file.lesson && withLesson(file.lesson),
    ...(file.usedOrigin === undefined ? {} : { usedOrigin: file.usedOrigin }),
    ...(file.language === undefined ? {} : { language: file.language }),
    ...(file.lessonLanguage === undefined ? {} : { lessonLanguage: file.lessonLanguage }),
    ...(file.skipsMotion && { skipsMotion: true }),
    ...(file.decisionSeconds === undefined ? {} : { decisionSeconds: file.decisionSeconds }),
    ...(file.plan && { plan: file.plan }),
    ...detailsOf(file),
    ...(file.hadStudents && { hadStudents: true }),
    sequence: file.sequence,
    questions: { asked, shown },
    marking: file.marking ?? null,
    meetings: file.meetings ?? [],
    earlierGoals: file.meetings === undefined ? earlierGoalsOf(file) : (file.earlierGoals ?? {}),
    ...(file.recess !== undefined && { recess: file.recess }),
    highestPerson: file.highestPerson ?? highestPersonIn(file, acts),
    students: new Map(students),
    former: new Map(file.former?.map(({ id: person, missedGoals: _, ...student }) => [person, student])),
    blocked: new Set(file.blocked),
  };
  const { output } = parsed;
  if (output.version === VERSION) return state;
  const plan =
    output.version === 4 ? state.plan : convertPlan(state, output.version === 3 ? output.plan : undefined);
  const planned = plan === undefined ? state : { ...state, plan };
  const slideNotes = file.acts.map((act) => act.plan?.slides ?? []);
  return { ...planned, sequence: earlierSequenceOf(planned, slideNotes) };
}

export function serializeClassroomFile(state: ClassroomState): string {
  return JSON.stringify(contentOf(state));
}

/** Throws if a file with this state could not be read. */
export function checkState(state: ClassroomState): void {
  assertReadable(contentOf(state));
}

/**
 * The line that turns a file with the state `before` into one with the state `after`. Null if no line can express the
 * change. Throws if what has changed could not be read.
 */
export function serializeChange(before: ClassroomState, after: ClassroomState): string | null {
  // A vote should not cost a comparison of every student.
  const skipped = {
    ...(before.students === after.students ? { students: new Map() } : {}),
    ...(before.former === after.former ? { former: new Map() } : {}),
  };
  const [older, newer] = [contentOf({ ...before, ...skipped }), contentOf({ ...after, ...skipped })];
  const delta = difference(older, newer);
  assertReadable(changedPartsOf(newer, delta));
  const line = JSON.stringify(delta);
  // The reader refuses a change to a key such as `toString`, which a whole state may have.
  return withChanges({ base: older, changes: [line] }) === null ? null : line;
}

function contentOf(state: ClassroomState): Version5 {
  const { code, secret, offered, namesShown, joinUrl, acts, questions, lesson, students, blocked } = state;
  const table = new LessonTable();
  return {
    version: VERSION,
    code,
    secret,
    ...(offered.length === 0 ? {} : { offered: [...offered] }),
    ...detailsOf(state),
    ...(state.hadStudents === true && { hadStudents: true }),
    namesShown,
    ...(joinUrl === null ? {} : { joinUrl }),
    ...(state.usedOrigin === undefined ? {} : { usedOrigin: state.usedOrigin }),
    ...(state.language === undefined ? {} : { language: state.language }),
    ...(state.lessonLanguage === undefined ? {} : { lessonLanguage: state.lessonLanguage }),
    ...(state.skipsMotion === true && { skipsMotion: true }),
    ...(state.decisionSeconds === undefined ? {} : { decisionSeconds: state.decisionSeconds }),
    ...(state.plan && { plan: state.plan }),
    acts: acts.map(
      ({
        clusters,
        overflow,
        ref,
        results,
        lesson: label,
        plan,
        challenge,
        setup,
        paintingSteps,
        opensIn,
        played,
        sittings,
        round,
        stepEnds,
        cutTimes,
        whatIf,
        returnsTo,
        fiveNodes,
        afterError,
        merge,
        comparison,
        strokeOutcomes,
        rounds,
        tasks,
        dropOuts,
        cellMerge,
      }) => ({
        clusters: [...clusters],
        overflow,
        ...(ref === null ? {} : { ref }),
        ...(results === null ? {} : { results: [...results] }),
        ...(plan === undefined ? {} : { plan }),
        ...(setup === undefined ? {} : { setup }),
        ...(paintingSteps === undefined ? {} : { paintingSteps }),
        ...(opensIn === undefined ? {} : { opensIn }),
        ...(played === undefined ? {} : { played }),
        ...(sittings === undefined ? {} : { sittings: [...sittings] }),
        ...roundFields(round),
        ...(stepEnds === undefined ? {} : { stepEnds: [...stepEnds] }),
        ...(cutTimes === undefined ? {} : { cutTimes }),
        ...(whatIf === undefined ? {} : { whatIf }),
        ...(returnsTo === undefined ? {} : { returnsTo }),
        ...(fiveNodes === undefined ? {} : { fiveNodes }),
        ...(afterError === undefined ? {} : { afterError }),
        ...(merge === undefined ? {} : { merge }),
        ...(comparison === undefined ? {} : { comparison }),
        ...(strokeOutcomes === undefined ? {} : { strokeOutcomes }),
        ...(rounds === undefined ? {} : { rounds: [...rounds] }),
        ...(tasks === undefined ? {} : { tasks: [...tasks] }),
        ...(dropOuts === undefined ? {} : { dropOuts: [...dropOuts] }),
        ...(cellMerge === undefined ? {} : { cellMerge }),
        ...(label === null ? {} : { lesson: storedLabelOf(label, table) }),
        ...(challenge === undefined ? {} : { challenge }),
      }),
    ),
    sequence: state.sequence,
    asked: [...questions.asked],
    shown: questions.shown,
    ...(state.marking !== null && { marking: state.marking }),
    meetings: [...state.meetings],
    ...(Object.keys(state.earlierGoals).length > 0 && { earlierGoals: state.earlierGoals }),
    ...(state.recess !== undefined && { recess: state.recess }),
    lesson: lesson && table.indexed(lesson),
    lessons: table.lessons,
    highestPerson: state.highestPerson,
    people: [...students].map(
      ([
        id,
        {
          name,
          studentId,
          token,
          ref,
          storyKey,
          revokedLinks,
          questionsBefore,
          places,
          seenAt,
          absent,
          extraTime,
          isNameFixed,
          sameAs,
          isReturning,
        },
      ]) => ({
        id,
        name,
        ...(studentId === undefined ? {} : { studentId }),
        token,
        ...(ref === null ? {} : { ref }),
        ...(storyKey === undefined ? {} : { storyKey }),
        ...(revokedLinks === undefined ? {} : { revokedLinks }),
        ...(questionsBefore === undefined ? {} : { questionsBefore }),
        places: [...places],
        ...(seenAt === undefined ? {} : { seenAt }),
        ...(absent === undefined ? {} : { absent }),
        ...(extraTime === undefined ? {} : { extraTime }),
        ...(isNameFixed === undefined ? {} : { isNameFixed }),
        ...(sameAs === undefined ? {} : { sameAs }),
        ...(isReturning === undefined ? {} : { isReturning }),
      }),
    ),
    ...(state.former.size === 0
      ? {}
      : {
          former: [...state.former].map(([id, student]) => ({ id, ...student, places: [...student.places] })),
        }),
    blocked: [...blocked],
  };
}

function storedLabelOf(
  { position, ...label }: ActLesson,
  table: LessonTable,
): Version5['acts'][number]['lesson'] {
  return { ...label, roles: [...label.roles], ...(position && { position: table.indexed(position) }) };
}

function detailsOf({ name, keepDays, asksStudentIds }: Details): Pick<Version5, keyof Details> {
  return {
    ...(typeof name === 'string' ? { name } : {}),
    ...(typeof keepDays === 'number' ? { keepDays } : {}),
    ...(asksStudentIds === true && { asksStudentIds }),
  };
}

/** The room code in a file of any version, even a newer one; null if there is none. */
export function codeIn(text: string): string | null {
  const found = v.safeParse(WithCode, splitFile(text).base);
  return found.success ? found.output.code : null;
}

/** Why a file cannot be parsed, as a sentence without its subject. */
export function faultIn(text: string): string {
  return isNewer(text)
    ? 'was written by a newer version: run that version again'
    : 'is damaged: restore it from a backup';
}

export function isNewer(text: string): boolean {
  return v.is(Newer, splitFile(text).base);
}

/** Whether the last change is incomplete, and therefore ignored. */
export function isTorn(text: string): boolean {
  const last = splitFile(text).changes.findLast((line) => line.trim() !== '');
  return last !== undefined && parseJson(last) === null;
}

type Split = { readonly base: unknown; readonly changes: readonly string[] };

/** A file is one JSON value, followed by a line for each change that was appended. An editor may have indented the value. */
function splitFile(text: string): Split {
  const [first = '', ...changes] = text.split('\n');
  const base = parseJson(first);
  return base === null ? { base: parseJson(text), changes: [] } : { base, changes };
}

/** Null if a change is damaged. An incomplete one at the end was never acknowledged, and is ignored. */
function withChanges({ base, changes }: Split): unknown {
  const deltas = changes.map(parseJson);
  const complete = deltas.slice(0, deltas.findLastIndex((delta) => delta !== null) + 1);
  try {
    return complete.reduce((content, delta) => patch(content, delta as Delta), base);
  } catch {
    return null;
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
