import * as v from 'valibot';
import type { Command } from '#shared/engine/command.ts';
import { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { compileRun, MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import { distancesOf } from '#shared/teaching/planning/steps.ts';

/**
 * What each cluster of a lesson is opened with. It has the script's size and seed, so that its run equals the rehearsal.
 * `commands` hold from the first moment.
 */
export function clusterOfLesson(lesson: Lesson): {
  readonly form: ClusterSetup;
  readonly commands: Command[];
} {
  const compiled = compileRun(lesson, MAIN_RUN);
  const { system, knobs, stores, workload, nodes, spares = [], groups, seed } = compiled.header;
  const sizes = { nodes: nodes.length - spares.length, spares: spares.length };
  const form = v.parse(ClusterSetup, { system, knobs, stores, workload, ...sizes, groups, seed });
  return { form, commands: distancesOf(compiled) };
}
