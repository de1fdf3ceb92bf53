import type { Simulation } from '#shared/engine/api.ts';
import { systemFor } from '#shared/systems/system.ts';
import type { ShownJourney } from '#shared/wire/slow-motion.ts';
import { shopKeyText } from '../../diagrams/journey/shop-text.ts';
import { keyName } from '../../text/canvas-names.ts';
import { capitalize } from '../../text/format.ts';
import type { HeadlineText } from '../round/headline.ts';
import { t } from './messages.ts';
import { stepTextsOf } from './step-text.ts';

/** What the wall's frame says around a slow motion. */
export function frameOf(
  { journey, step }: ShownJourney,
  simulation: Simulation | null,
): { readonly where: readonly string[]; readonly headline: HeadlineText } {
  const { key } = journey.requests.own;
  const name = shopKeyText(journey.requests.own) ?? keyName(key);
  const system = simulation === null ? '' : systemFor(simulation.plan.system, key).title;
  return {
    where: [t('title'), name === key ? key : capitalize(name), system],
    headline: stepTextsOf(journey)[step] ?? { text: '', tone: 'info', detail: '' },
  };
}
