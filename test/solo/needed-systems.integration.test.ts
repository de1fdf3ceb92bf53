import { afterEach, expect, test } from 'vitest';
import { checkFile } from '#server/jobs/tasks/rehearse.ts';
import { neededSystems } from '#server/solo/needed-systems.ts';
import { READY_SETUPS } from '#shared/boards/boards.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { loadLessonFile } from '#shared/lessons/load.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { sweepCases } from '../support/sweep.ts';
import { SoloTab } from './solo-tab.ts';

/** Lessons with a quorum exercise, with several runs, and with decisions by hand. */
const SAMPLE = [
  '01-who-may-write',
  '05-both-said-yes',
  '34-quorums-by-hand',
  '35-merging-by-hand',
  '37-nobody-has-both',
];
const ALL_SYSTEMS = [...SYSTEMS];
const IDS = LESSON_SUMMARIES.map(({ id }) => id);

/** The built worker's engine has only the systems that it has loaded. */
function useSystems(systems): void {
  (SYSTEMS as unknown[]).splice(0, SYSTEMS.length, ...systems);
}

function neededFor(opening, more = {}) {
  return neededSystems({ kind: 'start', opening, chunks: [], isSinglePlayer: true, ...more });
}

afterEach(() => useSystems(ALL_SYSTEMS));

test.each(sweepCases(IDS, (id) => SAMPLE.includes(id)))(
  '%s plays all its runs and exercises with only the systems that it is said to need',
  async (id) => {
    const needed = await neededFor({ lesson: id });
    useSystems(ALL_SYSTEMS.filter((system) => needed.includes(system.id)));
    expect(SYSTEMS).toHaveLength(needed.length);
    expect(checkFile(parseLesson(await loadLessonFile(id))).stills).not.toEqual([]);
  },
);

test('a quorum exercise needs its own system, whichever its lesson uses', async () => {
  const lesson = { script: { system: 'etcd' }, slides: [{ exercise: { kind: 'quorum-design' } }] };
  expect(await neededFor({ lesson })).toEqual(['etcd', 'dynamo']);
});

test('a stored class needs the systems of the lesson that it began with', async () => {
  const [begun, today] = [{ lesson: '05-both-said-yes' }, { lesson: { script: { system: 'hbase' } } }];
  const { chunks } = await SoloTab.open(begun);
  expect((await neededFor(today, { chunks })).sort()).toEqual(['hbase', ...(await neededFor(begun))].sort());
});

test.each(READY_SETUPS)('a live round can move on to the set-up $id', async (setup) => {
  const needed = await neededFor(setupForm(READY_SETUPS[0], 1));
  expect(needed).toEqual(expect.arrayContaining([setup.system, ...Object.values(setup.stores ?? {})]));
  expect(needed).not.toContain('cassandra');
});

test('free play may run any system', async () => {
  expect(await neededFor({ system: 'etcd' }, { isSinglePlayer: false })).toBeNull();
});

test('a rehearsal may run any system, because its console can start another lesson', async () => {
  expect(await neededFor({ lesson: SAMPLE[0] }, { isSinglePlayer: false })).toBeNull();
});
