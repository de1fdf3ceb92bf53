import { READY_SETUPS } from '../../../../shared/classroom/ready-setups.ts';
import { ENGINE_NUMBER } from '../../../../shared/engine/number.ts';
import { closingScreens, decisionScreen, exerciseCard, myClass, ownStage, proposalForm } from './cards.ts';
import type { ModeName } from './modes/modes.ts';
import { loadRunner } from './parts.ts';
import { messageLabels } from './picture/exchange.ts';

type Load = () => Promise<unknown>;

const roundSystems = READY_SETUPS.map(
  (setup): Load =>
    () =>
      loadRunner(ENGINE_NUMBER, { ...setup, knobs: {}, nodes: [] }),
);

/** What a cue in each activity can make every phone load, in the order in which a class needs it. */
const LOADS: Readonly<Record<ModeName, readonly Load[]>> = {
  canvas: [messageLabels, ...roundSystems, closingScreens, myClass],
  challenge: [myClass],
  'free-play': [messageLabels, ownStage, decisionScreen, proposalForm, myClass],
  lesson: [messageLabels, ownStage, decisionScreen, exerciseCard, myClass],
};

const PAUSE_MIN_MS = 500;
const PAUSE_SPREAD_MS = 3000;

/**
 * Loads an activity's later parts one at a time, at random moments. Otherwise a whole class would ask for them at one
 * cue, and a shared address refuses more than 200 requests at once. Returns a function that stops it.
 */
export function prefetch(mode: ModeName, isOnline: () => boolean): () => void {
  let isStopped = false;
  const run = async (): Promise<void> => {
    for (const load of LOADS[mode]) {
      // Browsers remember a failed import, so none is tried without a connection.
      do await pause();
      while (!isStopped && !isOnline());
      if (isStopped) return;
      // Separates these downloads from those that a student waits for.
      performance.mark('prefetch');
      // The screen that needs this part tries again, and reports a failure.
      await load().catch(() => undefined);
    }
  };
  void run();
  return () => void (isStopped = true);
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, PAUSE_MIN_MS + PAUSE_SPREAD_MS * Math.random()));
}
