import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { isoTime } from '#server/base/clock.ts';
import { isLessonFinished } from '../state/plan/act-parts.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { hasHadReveal, lessonOrRoundOf } from './given-parts.ts';
import { planViewOf } from './plan-view.ts';

/** How far a class has come, as far as its file says. */
export function progressOf(stored: StoredClassroom): Omit<ClassProgress, 'opened' | 'isOver'> {
  const { history, questions, details, meetings } = stored;
  const times = [...history.all, ...questions.current.asked].flatMap(({ sittings = [] }) =>
    sittings.map(({ at }) => at),
  );
  const part = lessonOrRoundOf(history.current);
  const lastMeeting = meetings.all.findLast(({ people }) => people.length > 0);
  const caseSkills = questions.current.asked.flatMap(({ practice }) => practice?.practiceCase.skill ?? []);
  const { clock: _, ...planStanding } = planViewOf(stored);
  return {
    id: stored.id,
    name: details.current.name ?? null,
    lastTaught: times.length === 0 ? null : isoTime(Math.max(...times)),
    lastMeeting: lastMeeting === undefined ? null : isoTime(lastMeeting.began),
    students: stored.headcount,
    ...planStanding,
    askedSkills: [...new Set(caseSkills)],
    current: part === null ? null : { part, isFinished: isCurrentActFinished(stored) },
  };
}

function isCurrentActFinished({ history }: StoredClassroom): boolean {
  const position = history.positionOf(history.number);
  return position === null ? hasHadReveal(history.current) : isLessonFinished(position);
}
