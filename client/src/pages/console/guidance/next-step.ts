import { READY_SETUPS, readySetupOf } from '../../../../../shared/classroom/ready-setups.ts';
import { nextMove } from '../../../../../shared/teaching/guidance/next-move.ts';
import { setupWords } from '../../../features/cluster-setup/words.ts';
import { isSolo } from '../../../ui/site.ts';
import { mainMoveOf } from '../dashboard/main-move.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { askedIn } from './suggested-question.ts';
import { guideWords as words } from './words.ts';

export const MOVE_CONTROL = 'next-move';

/** The next move as the dashboard offers it. It has a button only if no other control makes the move. */
export type NextStep = {
  readonly hint: string;
  readonly button?: { readonly label: string; readonly press: () => Promise<boolean> };
};

/** Null while a lesson, a merge or the teacher's own question leads the class. */
export function nextStepOf(clusterConsole: ClusterConsole): NextStep | null {
  const { live, narrative, classroom, commands } = clusterConsole;
  const { simulation, situation } = live;
  const asked = askedIn(clusterConsole);
  if (simulation === null || situation === null) return null;
  if (classroom.lesson !== null || classroom.poll !== asked || classroom.merge?.phase === 'open') return null;
  const move = nextMove(narrative.current, simulation, situation);
  if (move === null) return null;
  if (simulation.class.held) return { hint: words.paused };
  if (asked?.is === 'open') return { hint: words.voting };
  if (mainMoveOf(clusterConsole).kind === 'grow') return { hint: words.grow };
  if (move.kind === 'cut' && !isSolo && classroom.summary?.students === 0) return { hint: words.join };
  const isAnswered = move.kind === 'again' || move.kind === 'merge';
  if (isAnswered && asked?.is === 'closed') return { hint: words.grading };
  const { hint } = move;
  if ('commands' in move)
    return {
      hint,
      button: { label: move.label, press: () => commands.send(MOVE_CONTROL, ...move.commands) },
    };
  const setup = readySetupOf(simulation.header);
  const next = setup === null ? undefined : READY_SETUPS[READY_SETUPS.indexOf(setup) + 1];
  if (move.kind !== 'again' || next === undefined) return { hint };
  const label = words.nextSetup(setupWords.ready[next.id].title);
  return { hint, button: { label, press: () => classroom.startSetup(next) } };
}
