import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { furthestPartOf, givenParts } from '#server/classrooms/views/given-parts.ts';
import { pastQuestions, type Requester } from '#server/classrooms/views/past-questions.ts';
import type { ApiRoute } from '../context.ts';
import { datedGradebook, scopeIn } from '../dated-gradebook.ts';
import { noSuchRoom } from '../errors.ts';
import { classByCode, wrongProof } from '../find-class.ts';
import { ok } from '../route.ts';

export const RESULT_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/classrooms/:code/questions',
    access: 'anyone',
    doc: {
      request:
        "Lists a class's questions. A question is left out while its vote is open, and a practice case until its answer has been shown.",
      response: [
        'Returns `{questions}` in the form of `shared/wire/past-question.ts`. A question of a translated lesson is in that language, and has `language`, `names` (what the translation calls keys and values), possibly `lineDigests` (from which pages tell the language of each line) and, if it can be marked, the untranslated `sourceText`. A practice case is listed as a choice between its right answer and every other that was given, and has `practice`. A question that was asked again has `repeats`, the earlier one’s number.',
        '',
        '| Caller | Gets |',
        '|---|---|',
        '| Anyone | The questions that have a result. |',
        '| Student | Also the other questions they answered, with their own votes in `mine` and `isRight`. |',
        '| Instructor | All questions, with vote counts in `votes`. Add `?names` to see who chose each answer. |',
      ].join('\n'),
      errors: '403 `not-allowed` (the token is not from this classroom), 404 `no-room`',
    },
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) return ok({ questions: [] });
      const requester = requesterOf(stored, request.bearer, request.query.has('names'));
      if (requester !== null) return ok({ questions: pastQuestions(stored, requester) });
      throw await wrongProof(context, request, 'This secret or seat token does not belong to this class.');
    },
  },
  {
    method: 'GET',
    path: '/api/classrooms/:code/gradebook',
    access: 'instructor',
    doc: {
      request:
        "Returns each student's marks. To cover only some of the class, add `?from=` and `?until=` with times such as `2027-01-11T00:00-05:00`, or `?part=` once for each ID from `parts`. `?meetingsFrom=` and `?meetingsUntil=` take the same times, and choose whole [meetings](grade-files.md#meetings) by when they began. A malformed time is ignored, and the reply then has `warnings`, a list of messages.",
      response:
        'The reply is `{questions: [{number, lesson, text}], students: [{name, marks}]}`. `marks` has an entry for each graded question: `null` if the student did not answer, otherwise `{first, final}`, which say whether the first and the final vote were right. `first` is `null` if there was no first vote, as for a question with `isGoal: true`. A student who gave one also has a `studentId`. A question that was graded again in a repeated lesson or round has `isSuperseded: true`, and counts towards no score. Its last attempt has the mark that counts for each student, with `carriedFrom`, a question number, if they earned it earlier. If there are answers without a mark, `polls: [{number, text}]` lists the ungraded polls, and `unmarked` the numbers of the polls and questions that a student answered. `parts: [{id, kind, times, meetings}]` lists the lessons, rounds and own questions that are covered, with their times and the starts of their meetings in milliseconds since 1970, and `tookPart` has the IDs of those in which a student answered or played. Practice cases are the part `cases`, of the kind `polls`. For them and for a poll with a `key`, `final` is also that of the student’s first answer. `lesson`, `text` and `parts` are never translated, so a lesson has the same columns in every language. See the [counting rules](grade-files.md#counting-rules).',
      errors: '403 `not-allowed`, 404 `no-room`',
    },
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      const { scope, warnings } = scopeIn(request.query);
      const gradebook = await datedGradebook(stored, context.headers, scope);
      return ok(warnings.length === 0 ? gradebook : { ...gradebook, warnings });
    },
  },
  /**
   * The lessons that have closed a vote and the live rounds that were revealed, oldest first, and the part of the core
   * course from which the class continues.
   */
  {
    method: 'GET',
    path: '/api/classrooms/:code/given',
    access: 'instructor',
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) return ok({ given: [], furthest: null });
      return ok({ given: givenParts(stored), furthest: furthestPartOf(stored) });
    },
  },
  /**
   * What a class has learned, as in the event `ending`. Anybody with the code may ask, so it has no names and no
   * podium.
   */
  {
    method: 'GET',
    path: '/api/classrooms/:code/ending',
    access: 'anyone',
    async handle(context, request) {
      const stored = await classByCode(context, request);
      return ok(stored === null ? { lessons: [], podium: null } : endingView(stored, false));
    },
  },
];

/** Null if the proof is not from this class. */
function requesterOf(
  { keys, roster }: StoredClassroom,
  proof: string | null,
  names: boolean,
): Requester | null {
  if (proof === null) return { is: 'anybody' };
  if (keys.isInstructor(proof)) return { is: 'instructor', names };
  const person = roster.find(proof);
  return person === null ? null : { is: 'student', person };
}
