import { findSetup } from '../../../../../shared/boards/setups.ts';
import { STUDENT_NODES_MAX, studentNodesOf } from '../../../../../shared/round/class-size.ts';
import { controlsOf } from '../controls/controls.ts';
import type { Move, RoundStep } from '../modes/mode.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { startLabel } from '../state/course-progress.svelte.ts';
import { t } from './messages.ts';

/* The large button's steps that every board has. A board says what to ask the class, as `hint`. */

export function networkStep(clusterConsole: ClusterConsole, move: 'cut' | 'heal', hint: string): RoundStep {
  return { label: t(move), hint, press: controlsOf(() => clusterConsole)[move] };
}

/** `overdue`: the copies still differ, but the class has waited long enough. */
export function revealStep(
  state: 'running' | 'done' | 'overdue',
  hint = '',
  press?: Move['press'],
): RoundStep {
  if (state === 'running') return { label: t('catchingUp'), hint: t('catchingUp.hint') };
  return state === 'done'
    ? { label: t('reveal'), hint, press }
    : { label: t('revealAnyway'), hint: t('revealAnyway.hint'), press };
}

export function retryStep(press: Move['press']): RoundStep {
  return { label: t('retry'), hint: t('retry.hint'), press };
}

/** The core course continues with a lesson. If the console does not know which, the teacher chooses. */
export function lessonStep({ classroom }: ClusterConsole, hint: string): RoundStep {
  const { next } = classroom.course;
  return next === null
    ? { label: t('lesson.choose'), hint, press: () => (classroom.overlay = 'lessons') }
    : { label: startLabel(next), hint, press: () => classroom.startPart(next) };
}

/** Starts the ready set-up again with a node for everybody. Null unless more students have joined than it has nodes. */
export function growCluster({ classroom, live: { simulation } }: ClusterConsole): (() => unknown) | null {
  const setup = findSetup(classroom.setup);
  if (setup === null || simulation === null || classroom.isMany) return null;
  const students = Math.min(classroom.summary?.students ?? 0, STUDENT_NODES_MAX);
  return students > studentNodesOf(simulation.header).length ? () => classroom.startSetup(setup) : null;
}
