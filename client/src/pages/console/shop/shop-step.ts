import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { shopCatchUpOf } from '#shared/boards/shop/copies.ts';
import { DEFAULT_COSTS, HARM_KINDS, suggestedChangeOf } from '#shared/boards/shop/costs.ts';
import { FEATURES } from '#shared/boards/shop/design.ts';
import type { ShopMove, ShopView } from '#shared/boards/shop/model.ts';
import { healDueAt } from '#shared/boards/shop/price-drop.ts';
import type { PhaseMove } from '#shared/round/phases.ts';
import { euros } from '../../../features/boards/shop/shop-text.ts';
import type { Move, RoundStep } from '../modes/mode.ts';
import { t as roundText } from '../round/messages.ts';
import { growCluster, lessonStep, loadingStep, networkStep, revealStep } from '../round/steps.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** Returns a function that sends the move. */
type Cue = (move: PhaseMove | ShopMove) => () => unknown;

/** The large button leads from the design to the changed cost, and on to the lesson. */
export function shopStepOf(clusterConsole: ClusterConsole): RoundStep {
  const { classroom, live } = clusterConsole;
  const round = classroom.roundOn('shop');
  const { simulation, situation } = live;
  if (round === null || simulation === null || situation === null) return loadingStep();
  const { phase, content } = round;
  const cue: Cue = (move) => () => classroom.cues.round(move, round.number);
  if (phase === 'paint' || isPartitioned(simulation.world)) {
    const heal = networkStep(clusterConsole, 'heal', t('heal.hint'));
    return phase === 'paint' && content.trip !== null && live.now < healDueAt(simulation, content.trip)
      ? { label: t('shopping'), hint: heal.hint, options: [heal] }
      : heal;
  }
  const grow = growCluster(clusterConsole);
  // The new act opens with the design.
  if (phase === 'lobby') return { label: t('design'), hint: t('design.hint'), press: grow ?? cue('design') };
  if (phase === 'design' || content.trip === null) {
    const open = { label: t('open'), hint: t('open.hint'), press: cue('warm-up') };
    const overrule = controlsMove(clusterConsole, t('overrule'));
    return grow === null
      ? { ...open, options: [overrule] }
      : { ...open, label: t('grow'), press: grow, options: [open, overrule] };
  }
  if (phase === 'warm-up') return networkStep(clusterConsole, 'cut', t('cut.hint'));
  if (phase === 'catch-up') {
    const { state } = shopCatchUpOf(simulation, content.trip);
    if (state === 'running' || !content.isReplaying || content.isOnlyComparing === true)
      return revealStep(clusterConsole, state, t('reveal.hint'), cue('reveal'));
  }
  return resultStep(clusterConsole, content, phase === 'compare', cue);
}

function resultStep(
  clusterConsole: ClusterConsole,
  view: ShopView,
  isComparing: boolean,
  cue: Cue,
): RoundStep {
  const { result, comparison, costs } = view;
  if (result === null || comparison === null)
    return { label: roundText('comparing'), hint: t('comparing.hint') };
  const again = { label: roundText('again'), press: cue('warm-up') };
  const lesson = lessonStep(clusterConsole, t('lesson.hint'));
  if (comparison === 'failed') return { ...again, hint: roundText('retry.hint'), options: [lesson] };
  if (FEATURES.every((feature) => result.totals[feature].errands === 0))
    return { ...again, hint: t('again.hint') };
  if (!isComparing)
    return { label: t('compare'), hint: t('compare.hint'), press: cue('compare'), options: [again] };

  const edit = controlsMove(clusterConsole, t('costs'));
  const isEdited = FEATURES.some((feature) =>
    HARM_KINDS.some((kind) => costs[feature][kind] !== DEFAULT_COSTS[feature][kind]),
  );
  const change = isEdited ? null : suggestedChangeOf(comparison, costs);
  if (change === null) {
    const redesign = { label: t('redesign'), press: cue('design') };
    const reset = isEdited ? [{ label: t('costs.reset'), press: cue({ kind: 'reset-costs' }) }] : [];
    return { ...lesson, options: [edit, ...reset, redesign] };
  }
  const { feature, kind: harm, cost, cheaper } = change;
  const values = { harm: t(`case.${feature}`), cost: euros(cost) };
  return {
    label: t('change'),
    hint: t(feature === 'stock' && cheaper === 'ap' ? 'change.late' : 'change.hint', values),
    press: cue({ kind: 'cost', feature, harm, cost }),
    options: [edit, lesson],
  };
}

/** The shop's own controls are among “All controls”. */
function controlsMove({ classroom }: ClusterConsole, label: string): Move {
  return { label, press: () => (classroom.showsAllControls = !classroom.showsAllControls) };
}
