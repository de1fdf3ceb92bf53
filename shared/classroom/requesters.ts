const INSTRUCTOR_PREFIX = 'teacher-';

/** A request ID that marks a command as the instructor's or a lesson's, so that it is not attributed to the student at that node. */
export function instructorRef(random: string): string {
  return INSTRUCTOR_PREFIX + random;
}

export function isInstructorRef(ref: string): boolean {
  return ref.startsWith(INSTRUCTOR_PREFIX);
}
