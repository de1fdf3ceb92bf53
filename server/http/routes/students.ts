import * as v from 'valibot';
import { PersonId } from '#shared/wire/watch.ts';
import { studentRecordsOf } from '#server/classrooms/views/marks/gradebook.ts';
import type { ApiRoute } from '../context.ts';
import { erased } from '../erased.ts';
import { noSuchRoom } from '../errors.ts';
import { classByCode } from '../find-class.ts';
import { ApiError, ok } from '../route.ts';

export const STUDENT_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/classrooms/:code/students',
    access: 'instructor',
    doc: {
      request: 'Lists everyone whose name the class stores, once for each time that they joined.',
      response:
        'Returns `{students: [{person, name, studentId?, answers, hasLeft, row, combinedInto?, seat?}]}`. `answers` counts the questions that they answered. Records with the same `row` share a row of the gradebook. `combinedInto` is the record into which the teacher has combined or confirmed this one. `seat` is `{cluster, node}`.',
      errors: '403 `not-allowed`, 404 `no-room`',
    },
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      return ok({ students: studentRecordsOf(stored) });
    },
  },
  {
    method: 'DELETE',
    path: '/api/classrooms/:code/students',
    access: 'instructor',
    doc: {
      request:
        'Permanently erases the name, ID and marks of one record, during or after the class, and frees its seat. Add `?person=` with its `person` from the list. To erase a student who joined several times, erase each of their records.',
      response: 'Returns 204, also if they were already erased.',
      errors: '400 `malformed`, 403 `not-allowed`',
    },
    async handle(context, request) {
      const { registry } = context;
      const person = request.query.get('person');
      if (!v.is(PersonId, person))
        throw new ApiError(400, 'malformed', 'person: name one student from the list, such as ?person=p1.');
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      await registry.edit(stored.id, async ({ roster }) => {
        const seat = registry.classroomOf(stored.id)?.act.seatOf(person);
        const vacated = await seat?.seated.clusterRoster.vacate(person, { keepsMarks: false }, 'removed');
        // They have no seat, or their cluster has ended.
        if (vacated?.ok !== true) await roster.remove(person, { keepsMarks: false });
      });
      return erased(context);
    },
  },
];
