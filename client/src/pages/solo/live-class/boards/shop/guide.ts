import { shopCatchUpOf } from '#shared/boards/shop/copies.ts';
import { DEFAULT_COSTS, suggestedChangeOf } from '#shared/boards/shop/costs.ts';
import { FEATURES } from '#shared/boards/shop/design.ts';
import { revealHeadline } from '#shared/boards/shop/headline.ts';
import type { ShopView } from '#shared/boards/shop/model.ts';
import { healDueAt } from '#shared/boards/shop/price-drop.ts';
import { featureOfKey, type Trip } from '#shared/boards/shop/trip.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { networkAction, roundAction, type Guide, type GuideContext, type GuideStep } from '../../guide.ts';
import { t as common } from '../../messages.ts';
import { t } from './messages.ts';

export const guide: Guide = (context) => {
  const { cluster, simulation, node } = context;
  const round = cluster.classroom.roundOn('shop');
  if (round === null) return null;
  const { phase, content } = round;
  const { trip, designs } = content;
  if (phase === 'lobby') {
    const prompt = t.parts('welcome', { node, nodes: cluster.nodes.length });
    return { prompt, next: roundAction(cluster, t('action.design'), 'design') };
  }
  if (trip === null)
    return designs === 0
      ? { prompt: t.parts('design'), next: 'player' }
      : { prompt: t.parts('designed'), next: roundAction(cluster, t('action.open'), 'warm-up') };
  switch (phase) {
    case 'warm-up':
      return ownErrands(context, trip).some(({ returned }) => returned !== null)
        ? { prompt: t.parts('warmedUp'), next: networkAction(cluster, 'cut') }
        : { prompt: t.parts('warmUp'), next: 'player' };
    case 'paint':
      return partitionStep(context, trip);
    case 'catch-up':
      if (shopCatchUpOf(simulation, trip).state === 'running')
        return { prompt: common.parts('catchUp'), next: 'nodes' };
      return content.isReplaying
        ? { prompt: t.parts('replaying'), next: 'nodes' }
        : { prompt: t.parts('healed'), next: roundAction(cluster, common('reveal'), 'reveal') };
    default:
      return resultStep(context, content, trip, phase === 'compare');
  }
};

/** The first request of each errand that the player has begun. */
function ownErrands({ simulation, node }: GuideContext, trip: Trip): OperationRecord[] {
  const own = simulation.world.operations.filter((operation) => operation.node === node);
  return FEATURES.flatMap((feature) => own.find(({ key }) => featureOfKey(key, trip) === feature) ?? []);
}

/** The heal waits for all errands, because the bots run each one only after the player. */
function partitionStep(context: GuideContext, trip: Trip): GuideStep {
  if (ownErrands(context, trip).length < FEATURES.length) return { prompt: t.parts('shop'), next: 'player' };
  return context.simulation.now >= healDueAt(context.simulation, trip)
    ? { prompt: common.parts('partition'), next: networkAction(context.cluster, 'heal') }
    : { prompt: t.parts('othersShop'), next: 'nodes' };
}

function resultStep({ cluster }: GuideContext, view: ShopView, trip: Trip, isCompared: boolean): GuideStep {
  const { result, comparison, costs } = view;
  if (comparison === 'failed')
    return { prompt: t.parts('failed'), next: roundAction(cluster, t('action.again'), 'warm-up') };
  if (result === null || comparison === null) return { prompt: t.parts('replaying'), next: 'nodes' };
  if (!isCompared) {
    const prompt = t.parts('receipt', { kind: revealHeadline(result, trip.design, comparison).kind });
    return { prompt, next: roundAction(cluster, t('action.compare'), 'compare') };
  }
  const isChanged = FEATURES.some((feature) => costs[feature].anomalies !== DEFAULT_COSTS[feature].anomalies);
  const change = isChanged ? null : suggestedChangeOf(comparison, costs);
  if (change === null) return { prompt: t.parts('finished'), next: 'finished' };
  const { feature, kind: harm, cost } = change;
  return {
    prompt: t.parts('compared', { feature, cost }),
    next: roundAction(cluster, t('action.cost'), { kind: 'cost', feature, harm, cost }),
  };
}
