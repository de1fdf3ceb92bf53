import type { CanvasPhase } from '#shared/boards/canvas/round.ts';
import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import { closingScreens } from '../node/cards.ts';
import DropOutScreen from './drop-out/DropOutScreen.svelte';
import PaintScreen from './PaintScreen.svelte';
import ResultScreen from './ResultScreen.svelte';
import type { PhaseScreen } from './screen.ts';

const CLOSING_SCREENS = new LazyTable<'merge' | 'comparison', PhaseScreen>({
  merge: async () => (await closingScreens()).MergeScreen,
  comparison: async () => (await closingScreens()).ComparisonScreen,
});

/** Phases that share a screen keep it mounted. */
const PHASE_SCREENS: Readonly<Record<CanvasPhase, PhaseScreen | 'merge' | 'comparison'>> = {
  lobby: PaintScreen,
  'warm-up': PaintScreen,
  'drop-out': DropOutScreen,
  predict: PaintScreen,
  paint: PaintScreen,
  'catch-up': PaintScreen,
  reveal: ResultScreen,
  merge: 'merge',
  'auto-merge': 'merge',
  compare: 'comparison',
};

/** The round's result stays until a later screen has loaded. Reactive. */
export function screenOf(phase: CanvasPhase): PhaseScreen | 'failed' {
  const screen = PHASE_SCREENS[phase];
  return typeof screen === 'string' ? (CLOSING_SCREENS.get(screen) ?? ResultScreen) : screen;
}
