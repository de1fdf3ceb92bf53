import type { Component } from 'svelte';
import type { Phase } from '../../../../../shared/canvas/round.ts';
import ComparisonScreen from './comparison/ComparisonScreen.svelte';
import DropOutScreen from './drop-out/DropOutScreen.svelte';
import MergeScreen from './merge/MergeScreen.svelte';
import PaintScreen from './PaintScreen.svelte';
import ResultScreen from './ResultScreen.svelte';
import type { PhaseScreenProps } from './screen.ts';

/** The screen of each phase. Phases that share a screen keep it mounted. */
export const PHASE_SCREENS: Readonly<Record<Phase, Component<PhaseScreenProps>>> = {
  lobby: PaintScreen,
  'warm-up': PaintScreen,
  'drop-out': DropOutScreen,
  predict: PaintScreen,
  paint: PaintScreen,
  'catch-up': PaintScreen,
  reveal: ResultScreen,
  merge: MergeScreen,
  'auto-merge': MergeScreen,
  compare: ComparisonScreen,
};
