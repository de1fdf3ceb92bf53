import type { CanvasPhase } from '#shared/boards/canvas/round.ts';
import { LazyTable } from '#client/src/net/lazy-table.svelte.ts';
import { closingScreens } from '../node/cards.ts';
import PaintScreen from './PaintScreen.svelte';
import type { PhaseScreen } from './screen.ts';

type ClosingScreen = 'drop-out' | 'result' | 'merge' | 'comparison';

const CLOSING_SCREENS = new LazyTable<ClosingScreen, PhaseScreen>({
  'drop-out': async () => (await closingScreens()).DropOutScreen,
  result: async () => (await closingScreens()).ResultScreen,
  merge: async () => (await closingScreens()).MergeScreen,
  comparison: async () => (await closingScreens()).ComparisonScreen,
});

/** Phases that share a screen keep it mounted. */
const PHASE_SCREENS: Readonly<Record<CanvasPhase, PhaseScreen | ClosingScreen>> = {
  lobby: PaintScreen,
  'warm-up': PaintScreen,
  'drop-out': 'drop-out',
  predict: PaintScreen,
  paint: PaintScreen,
  'catch-up': PaintScreen,
  reveal: 'result',
  merge: 'merge',
  'auto-merge': 'merge',
  compare: 'comparison',
};

/** Null while a later screen loads, except that the plain picture stands in for the drop-out. Reactive. */
export function screenOf(phase: CanvasPhase): PhaseScreen | 'failed' | null {
  const screen = PHASE_SCREENS[phase];
  if (typeof screen !== 'string') return screen;
  return CLOSING_SCREENS.get(screen) ?? (screen === 'drop-out' ? PaintScreen : null);
}
