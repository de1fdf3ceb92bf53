import * as v from 'valibot';
import { currentEngine } from '#shared/engine/engines.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { Script } from '#shared/simulate/script.ts';
import { hasMembership, type System } from '#shared/systems/system.ts';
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
        'Returns `{lessons}`. Each has `id`, `title`, `minutes`, `question`, `interview`, `answer` (to the interview question), `system` and `nodes`.',
    },
    handle: () => ok({ lessons: LESSONS.map(describeLesson) }),
  },
  {
    method: 'GET',
    path: '/api/lessons/:id',
    access: 'anyone',
    doc: {
      request: 'Downloads a built-in lesson.',
      response: 'Returns a [lesson file](lesson-files.md).',
      errors: '404 `not-found`',
    },
    handle(_context, { param }) {
      const facts = LESSONS.find(({ id }) => id === param);
      if (facts === undefined) throw new ApiError(404, 'not-found', 'There is no lesson with this ID.');
      return ok({ ...facts, words: english[facts.id] });
    },
  },
];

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
