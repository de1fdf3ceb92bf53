import type { StepEvent } from '#shared/analysis/journey/model.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t } from './messages.ts';
import { downNodesIn, faultSentences, hasFaultyLinks, stallText } from './network-text.ts';
import { copiesDiffer, nodesText, type Context, type StepText } from './step-context.ts';

type Recovery = Extract<StepEvent, { kind: 'recovery' }>;

/** A shorter delay is not worth a sentence. */
const NOTABLE_DELAY_MS = 1500;

/** Which faults have ended, and what that has done to the copies in the picture. */
export function recoveryText(event: Recovery, context: Context): StepText {
  const { journey, step, before = step } = context;
  const { isRepair, afterMs, handoffAfterMs, isHandoffTooLate, stalled, updated } = event;
  const transfer = event.isWipe ? 'wipe' : event.transfer;
  const isHeal = isRepair && hasFaultyLinks(before) && !hasFaultyLinks(step);
  const restarted = isRepair ? downNodesIn(before).filter((node) => !step.nodes[node]?.isDown) : [];
  const repairs = joinSentences(
    isHeal ? t('recovery.heal') : isRepair && before.isCut && !step.isCut && t('recovery.uncut'),
    restarted.length > 0 &&
      t('recovery.restart', { count: restarted.length, nodes: nodesText(restarted, context) }),
  );
  const nodes = nodesText(updated, context);
  const bringsOtherWrites =
    transfer === 'handoff' &&
    journey.requests.own.kind === 'write' &&
    updated.length > 0 &&
    !updated.some((node) => step.nodes[node]?.hasWrite);
  return {
    label: t(isHeal ? 'label.heal' : 'label.repair'),
    text: repairs === '' ? t(isRepair ? 'recovery.repair' : 'recovery.meet') : repairs,
    tone: 'info',
    ...(transfer !== null && { term: t(`${transfer}.term`) }),
    detail: joinSentences(
      transfer !== null && t(`${transfer}.detail`, { count: updated.length, nodes }),
      bringsOtherWrites && t('handoffOfOthers'),
      afterMs >= NOTABLE_DELAY_MS && t('recovery.after', { seconds: Math.round(afterMs / 1000) }),
      transfer !== null && updated.length === 0 && t('recovery.before'),
      updated.length > 0 && copiesDiffer(context) && t('copies.differ'),
      handoffAfterMs !== undefined &&
        joinSentences(
          t('handoffAfter', { seconds: Math.max(1, Math.round(handoffAfterMs / 1000)) }),
          isHandoffTooLate && t('handoffTooLate'),
        ),
      stalled !== undefined && stallText(stalled),
      ...(isRepair ? faultSentences(step) : []),
    ),
  };
}
