import * as v from 'valibot';

/** The fields that name a lesson file, which may not have been checked. */
export const TitledLesson = v.object({ id: v.string(), words: v.object({ title: v.string() }) });
