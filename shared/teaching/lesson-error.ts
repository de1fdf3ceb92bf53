/** A mistake in a lesson. The message begins with its place in the file, such as `lesson.choices[1].mishap`. */
export class LessonError extends Error {
  override readonly name = 'LessonError';

  constructor(place: string, problem: string) {
    super(`${place === '' ? 'lesson' : `lesson.${place}`}: ${problem}`);
  }
}
