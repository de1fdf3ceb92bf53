import { downNodesOf } from '#shared/boards/down-nodes.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { downNodesText } from '#client/src/features/boards/down-nodes/down-text.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { CONTROL } from '../../state/controls.ts';
import type { RoundStep } from './board.ts';
import { t } from './messages.ts';

/** For a step that may be waiting for nodes that are down: its hint names them, and one press brings them back. */
export function withDownNodesOffer(
  step: RoundStep,
  { live, commands }: ClusterConsole,
  advice: string,
): RoundStep {
  const world = live.simulation?.world;
  const nodes = world === undefined ? [] : downNodesOf(world);
  if (world === undefined || nodes[0] === undefined) return step;
  const repairs = nodes.map((node) => ({ kind: world.node(node).up ? 'resume' : 'restart', node }) as const);
  const bringBack = {
    label: t('bringBack', { count: nodes.length, node: nodes[0] }),
    press: () => commands.sendPlanned(CONTROL, ...repairs),
  };
  return {
    ...step,
    hint: joinSentences(downNodesText(nodes), advice),
    options: [bringBack, ...(step.options ?? [])],
  };
}
