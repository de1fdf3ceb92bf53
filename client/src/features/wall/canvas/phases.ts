import type { Component } from 'svelte';
import type { CanvasPhase } from '#shared/boards/canvas/round.ts';
import ComparisonScreen from './ComparisonScreen.svelte';
import DropOutScreen from './drop-out/DropOutScreen.svelte';
import MergeWall from './merge/MergeWall.svelte';
import type { PhaseProps } from './phase-props.ts';
import RoundScreen from './RoundScreen.svelte';

/** What the wall shows in each phase. Phases that share a screen keep it, so the picture moves from one to the next. */
export const PHASE_SCREENS: Readonly<Record<CanvasPhase, Component<PhaseProps>>> = {
  lobby: RoundScreen,
  'warm-up': RoundScreen,
  'drop-out': DropOutScreen,
  predict: RoundScreen,
  paint: RoundScreen,
  'catch-up': RoundScreen,
  reveal: RoundScreen,
  merge: MergeWall,
  'auto-merge': MergeWall,
  compare: ComparisonScreen,
};
