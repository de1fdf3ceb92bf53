import type { Simulation } from '#shared/engine/api.ts';
import { systemFor } from '#shared/systems/system.ts';
import type { ShownJourney } from '#shared/wire/slow-motion.ts';
import type { HeadlineText } from '../round/headline.ts';
import { t } from './messages.ts';
import { keyTextOf, stepTextsOf } from './step-text.ts';

/** What the wall's frame says around a slow motion. */
export function frameOf(
  { journey, step }: ShownJourney,
  simulation: Simulation | null,
): { readonly where: readonly string[]; readonly headline: HeadlineText } {
  const { key } = journey.requests.own;
  const system = simulation === null ? '' : systemFor(simulation.plan.system, key).title;
  return {
    where: [t('title'), keyTextOf(journey), system],
    headline: stepTextsOf(journey)[step] ?? { text: '', tone: 'info', detail: '' },
  };
}
