import { findSetup } from '#shared/boards/setups.ts';
import { FULL_MEMBERS_MAX, STUDENT_NODES_MAX, studentNodesOf } from '#shared/round/class-size.ts';
import { CONTROL, controlsOf } from '../controls/controls.ts';
import { startInSameGroups } from '../groups/group-count.ts';
import type { Move, RoundStep } from '../modes/mode.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { startLabel } from '../state/course-progress.svelte.ts';
import { t } from './messages.ts';

/* The large button's steps that every board has. A board says what to ask the class, as `hint`. */

export function networkStep(clusterConsole: ClusterConsole, move: 'cut' | 'heal', hint: string): RoundStep {
  const [first, ...others] = clusterConsole.groups.filter(({ nodes }) => nodes.length > 0);
  if (move === 'heal' || first === undefined || others.length < 2)
    return { label: t(move), hint, press: controlsOf(() => clusterConsole)[move] };
  // This is the cut that predictions describe. It is one command, so that no other partition comes before it.
  const to = { nodes: others.flatMap(({ nodes }) => nodes.filter((node) => !first.nodes.includes(node))) };
  const cut = { kind: 'cut', from: { group: first.name }, to, oneWay: false } as const;
  return {
    label: t('cutOff', { group: first.name }),
    hint,
    press: () => clusterConsole.commands.send(CONTROL, cut),
  };
}

/** While the class's state is on its way. */
export function loadingStep(): RoundStep {
  return { label: t('catchingUp'), hint: t('catchingUp.hint') };
}

/** `overdue`: the copies still differ, but the class has waited long enough. */
export function revealStep(
  clusterConsole: ClusterConsole,
  state: 'running' | 'done' | 'overdue',
  hint = '',
  press?: Move['press'],
): RoundStep {
  if (state === 'running')
    return clusterConsole.class?.held === true
      ? loadingStep()
      : {
          label: t('skipWait'),
          hint: t('skipWait.hint'),
          press: () => clusterConsole.classroom.cues.skipWait(),
        };
  return state === 'done'
    ? { label: t('reveal'), hint, press }
    : { label: t('revealAnyway'), hint: t('revealAnyway.hint'), press };
}

/** Crashes alone start no phase and need no heal, so on every board their reveal is offered beside the large button. */
export function withCrashReveal(step: RoundStep, { classroom }: ClusterConsole): RoundStep {
  const { canvas, round, cues } = classroom;
  const { phase, hadCrash } = canvas ?? round ?? {};
  if (phase !== 'warm-up' || hadCrash !== true) return step;
  const press = (): unknown =>
    canvas === null ? cues.round('reveal', round?.number ?? 0) : cues.canvas('reveal', canvas.picture.number);
  return { ...step, options: [{ label: t('revealCrashes'), press }, ...(step.options ?? [])] };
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

/** Starts the ready set-up again with a node for everybody. Null unless that would end the sharing of nodes. */
export function growCluster(clusterConsole: ClusterConsole): (() => unknown) | null {
  const { classroom, live } = clusterConsole;
  const { summary } = classroom;
  const setup = findSetup(classroom.setup);
  if (setup === null || summary === null || live.simulation === null || classroom.isMany) return null;
  const nodes = studentNodesOf(live.simulation.header).length;
  // Somebody may have left a node to a bot, while others still share one.
  const isUneven = summary.students <= nodes && summary.sharing.length > 0;
  const nodesMax = classroom.roundMode === 'regions' ? FULL_MEMBERS_MAX : STUDENT_NODES_MAX;
  return isUneven || Math.min(summary.students, nodesMax) > nodes
    ? () => startInSameGroups(clusterConsole, setup)
    : null;
}
