import { REGIONS_SETUPS } from '#shared/boards/canvas/regions/setups.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import type { ClusterKind } from '#shared/round/ready-form.ts';
import { isSolo } from '#client/src/ui/site.ts';
import {
  canvasVote,
  closingScreens,
  decisionScreen,
  exerciseCard,
  insideCanvas,
  insideShop,
  laterShopScreens,
  myClass,
  plainResult,
  proposalForm,
  seatMenu,
  spokenPicture,
  wallFigure,
} from './node/cards.ts';
import { knowledgeFigure } from './lesson/load-knowledge.ts';
import { loadLabels } from './node/message-labels.ts';
import { MODES, type ModeName } from './modes/modes.ts';
import { preloadRunner } from './parts.ts';

type Load = () => Promise<unknown>;

function systemLoad(cluster: ClusterKind): Load {
  return () => preloadRunner(cluster);
}

/** Begins to load the screens and the system of a round, before the class has said that it plays them. */
export function loadForRound(mode: ModeName, cluster: ClusterKind): void {
  MODES.get(mode);
  void preloadRunner(cluster);
}

/** What a round cannot be finished without, and its first screen leaves out. */
const ROUND_SCREENS: Readonly<Partial<Record<ModeName, readonly Load[]>>> = {
  canvas: [canvasVote, closingScreens],
  regions: [canvasVote, closingScreens],
  shop: [laterShopScreens],
};

/** Loads a round's later screens at once, for a class in one tab, which must survive a lost connection. */
export function loadRoundScreens(mode: ModeName): void {
  // The screen that needs a part tries again, and reports a failure.
  for (const load of ROUND_SCREENS[mode] ?? []) load().catch(() => undefined);
}

/** What else a cue in each activity can make every phone load, in the order in which a class needs it. */
const LOADS: Readonly<Record<ModeName, readonly Load[]>> = {
  canvas: [insideCanvas, loadLabels, spokenPicture, ...CANVAS_SETUPS.map(systemLoad), myClass],
  regions: [insideCanvas, loadLabels, spokenPicture, ...REGIONS_SETUPS.map(systemLoad), myClass],
  reads: [loadLabels, myClass],
  shop: [insideShop, loadLabels, myClass],
  case: [loadLabels, myClass],
  repeat: [loadLabels, myClass],
  challenge: [myClass],
  plain: [loadLabels, decisionScreen, plainResult, proposalForm, myClass],
  lesson: [knowledgeFigure, loadLabels, wallFigure, decisionScreen, exerciseCard, myClass],
};

const PAUSE_MIN_MS = 500;
const PAUSE_SPREAD_MS = 3000;
/** On average, less than 1 kB a second for each phone. */
const CACHE_PAUSE_SPREAD_MS = 8000;

/**
 * Loads an activity's later parts, and then caches the files of the other activities, one at a time and at random moments.
 * Otherwise a whole class would ask for them at one cue, and a shared address refuses more than 200 requests at once.
 * Returns a function that stops it.
 */
export function prefetch(mode: ModeName, isOnline: () => boolean): () => void {
  let isStopped = false;
  /** False once stopped. Nothing is tried without a connection, because a download that keeps failing shows a notice. */
  const takeTurn = async (minMs: number, spreadMs: number): Promise<boolean> => {
    do await new Promise((resolve) => setTimeout(resolve, minMs + spreadMs * Math.random()));
    while (!isStopped && !isOnline());
    return !isStopped;
  };
  const run = async (): Promise<void> => {
    // The menu comes first, because a student must be able to leave without a connection.
    for (const load of [seatMenu, ...(ROUND_SCREENS[mode] ?? []), ...LOADS[mode]]) {
      if (!(await takeTurn(PAUSE_MIN_MS, PAUSE_SPREAD_MS))) return;
      // Separates these downloads from those that a student waits for.
      performance.mark('prefetch');
      // The screen that needs this part tries again, and reports a failure.
      await load().catch(() => undefined);
    }
    // A class in one tab has no other phones, and only a build has the list.
    if (isSolo || import.meta.env.DEV) return;
    for (const url of await phoneFiles().catch(() => [])) {
      if (performance.getEntriesByName(url).length > 0) continue;
      if (!(await takeTurn(0, CACHE_PAUSE_SPREAD_MS))) return;
      // Unlike an import, this runs no code.
      await fetch(url, { priority: 'low' })
        .then((response) => response.arrayBuffer())
        .catch(() => undefined);
    }
  };
  void run();
  return () => void (isStopped = true);
}

/** `scripts/support/build/phone-files.ts` writes this list. */
async function phoneFiles(): Promise<string[]> {
  const script = import.meta.url;
  const names = (await (await fetch(`${new URL(script).pathname}.json`)).json()) as string[];
  return names.map((name) => new URL(name, script).href);
}
