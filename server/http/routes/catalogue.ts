import * as v from 'valibot';
import { lookUp } from '#shared/base/table.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { Script } from '#shared/simulate/script.ts';
import { hasMembership, type System } from '#shared/systems/system.ts';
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
    handle: () => ok({ lessons: LESSONS.map(describeLesson) }),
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
      const facts = LESSONS.find(({ id }) => id === param);
      if (facts === undefined) throw new ApiError(404, 'not-found', 'There is no lesson with this ID.');
      return ok({
        ...facts,
        words: english[facts.id],
        ...(await translationsOf(facts.id, query.get('language'))),
      });
    },
  },
];

async function translationsOf(id: string, tag: string | null): Promise<Pick<Lesson, 'translations'>> {
  const language = builtInLanguageFor(tag ?? undefined);
  const lines = language && lookUp(await language.loadLessons(), id);
  return language === undefined || lines === undefined ? {} : { translations: { [language.tag]: lines } };
}

/** A lesson as the start page shows it. */
function describeLesson({ id, minutes, script }: (typeof LESSONS)[number]) {
  const { title = '', question = '', interview = '', answer = '' } = english[id] ?? {};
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
