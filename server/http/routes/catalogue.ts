import * as v from 'valibot';
import { currentEngine } from '#shared/engine/engines.ts';
import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { loadLessonFile, type BuiltInFile } from '#shared/lessons/load.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { Script } from '#shared/simulate/script.ts';
import { hasMembership, type System } from '#shared/systems/system.ts';
import { withVersion } from '#shared/teaching/lesson-version.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';
import type { ApiRoute } from '../context.ts';
import { ApiError, ok } from '../route.ts';

export const CATALOGUE_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/systems',
    access: 'anyone',
    doc: {
      request: 'Lists the systems and workloads.',
      response:
        'Returns `{systems, workloads}`. Each system has `id`, `family`, `title`, `summary`, `label`, `pacelc`, `knobs` (its settings), `options`, `errors`, `hasLeader`, `membersChange` and `decisions` (those that the setting `byHand` can leave to students).',
    },
    handle: () =>
      ok({ systems: currentEngine.systems.map(describeSystem), workloads: currentEngine.workloads }),
  },
  {
    method: 'GET',
    path: '/api/lessons',
    access: 'anyone',
    doc: {
      request: 'Lists the built-in lessons.',
      response:
        'Returns `{lessons}`. Each has `id`, `title`, `minutes`, `question`, `interview`, `answer` (to the interview question), `system`, `nodes` and `languages` (the tags of those in which it can run).',
    },
    async handle() {
      const files = await Promise.all(LESSON_SUMMARIES.map(({ id }) => loadLessonFile(id)));
      return ok({ lessons: files.filter((file) => file !== undefined).map(describeLesson) });
    },
  },
  {
    method: 'GET',
    path: '/api/lessons/:id',
    access: 'anyone',
    doc: {
      request:
        'Downloads a built-in lesson. With `?language=de`, its `translations` hold that translation, if there is one.',
      response: 'Returns a [lesson file](lesson-files.md).',
      errors: '404 `not-found`',
    },
    async handle(_context, { param, query }) {
      const file = await loadLessonFile(param);
      if (file === undefined) throw new ApiError(404, 'not-found', 'There is no lesson with this ID.');
      return ok(withVersion({ ...file, ...(await translationsOf(file.id, query.get('language'))) }));
    },
  },
];

async function translationsOf(id: string, tag: string | null): Promise<Pick<Lesson, 'translations'>> {
  const language = builtInLanguageFor(tag ?? undefined);
  const lines = await language?.loadLesson(id);
  return language === undefined || lines === undefined ? {} : { translations: { [language.tag]: lines } };
}

/** A lesson as the start page shows it. */
function describeLesson({ id, minutes, script, words }: BuiltInFile) {
  const { title, question, interview = '', answer = '' } = words;
  const { nodes } = v.parse(Script, script);
  return {
    id,
    minutes,
    title,
    question,
    interview,
    answer,
    system: script.system,
    nodes: typeof nodes === 'number' ? nodes : nodes.length,
    languages: languagesOfBuiltIn(id),
  };
}

/** A system as the form for opening a classroom shows it. */
function describeSystem(system: System) {
  const { id, family, title, summary, label, pacelc, knobs, options, errors, hasLeader } = system;
  const membersChange = hasMembership(system);
  const decisions = system.decisions ?? [];
  return {
    id,
    family,
    title,
    summary,
    label,
    pacelc,
    knobs,
    options,
    errors,
    hasLeader,
    membersChange,
    decisions,
  };
}
