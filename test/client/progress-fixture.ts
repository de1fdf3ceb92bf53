import { MEETINGS } from '#shared/lessons/meetings.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { CLASS_ID } from './story-fixture.ts';

/** A class that has finished meeting 1. */
export function progressWith(changes: Partial<ClassProgress> = {}): ClassProgress {
  return {
    id: CLASS_ID,
    name: 'Databases',
    opened: '2020-01-05T12:00:00.000Z',
    lastTaught: '2020-01-05T12:30:00.000Z',
    lastMeeting: '2020-01-05T12:10:00.000Z',
    students: 14,
    isOver: false,
    given: [...MEETINGS[0].parts],
    revealedSetups: [],
    askedSkills: [],
    furthest: '37-nobody-has-both',
    current: { part: '37-nobody-has-both', isFinished: true },
    ...changes,
  };
}
