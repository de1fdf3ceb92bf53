import { accountOf } from '#shared/analysis/network/account.ts';
import type { HeadlineText } from '../../round/headline.ts';
import type { WhatIf } from '../../what-if/what-if.svelte.ts';
import { t as whatIfText } from '../../what-if/messages.ts';
import { writeAvailabilityOf } from './write-availability.ts';

/** Who can write in the copy of a lesson's cluster. */
export function whatIfHeadline(run: WhatIf['run']): HeadlineText {
  return run === null
    ? { text: whatIfText('preparing'), tone: 'info', detail: '' }
    : writeAvailabilityOf(accountOf(run.simulation, run.situation), run.networkView.groups);
}
