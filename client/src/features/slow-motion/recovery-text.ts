import type { StepEvent } from '#shared/analysis/journey/model.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t } from './messages.ts';
import { downNodesIn, faultSentences, hasFaultyLinks, stallText } from './network-text.ts';
import { copiesDiffer, nodesText, type Context, type StepText } from './step-context.ts';

/** Which faults have ended, and what that does to the copies. */
export function recoveryText(event: Extract<StepEvent, { kind: 'recovery' }>, context: Context): StepText {
  const { step } = context;
  const before = context.earlier.at(-1) ?? step;
  const { isRepair, stalled, updated } = event;
  const transfer = event.isWipe ? 'wipe' : event.transfer;
  const isHeal = isRepair && hasFaultyLinks(before) && !hasFaultyLinks(step);
  const restarted = isRepair ? downNodesIn(before).filter((node) => !step.nodes[node]?.isDown) : [];
  const repairs = joinSentences(
    isHeal ? t('recovery.heal') : isRepair && before.isCut && !step.isCut && t('recovery.uncut'),
    restarted.length > 0 &&
      t('recovery.restart', { count: restarted.length, nodes: nodesText(restarted, context) }),
  );
  return {
    label: t(isHeal ? 'label.heal' : 'label.repair'),
    text: repairs || t(isRepair ? 'recovery.repair' : 'recovery.meet'),
    tone: 'info',
    ...(transfer !== null && transfer !== 'catch-up' && { term: t(`${transfer}.term`) }),
    detail: joinSentences(
      transfer !== null && t(`${transfer}.detail`),
      updated.length > 0 && copiesDiffer(context) && t('recovery.unfinished'),
      stalled !== undefined && stallText(stalled, context),
      ...(isRepair && !isHeal ? faultSentences(step) : []),
    ),
  };
}
