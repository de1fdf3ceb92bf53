import type { IsPresent } from '#shared/teaching/questions/question-events.ts';
import type { ClassroomState } from './classroom-state.ts';

/** Who counts in an open vote: the students who have a seat, even if their phone is asleep. */
export function presenceIn({ students }: Pick<ClassroomState, 'students'>): IsPresent {
  return (person) => {
    const student = students.get(person);
    return student !== undefined && student.absent !== true;
  };
}
