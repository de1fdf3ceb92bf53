import type { QuorumCount } from '#shared/boards/canvas/drop-out.ts';
import type { HeadlineText } from '../../../round/headline.ts';
import { t } from './messages.ts';

const TONES = { painting: 'ok', electing: 'info', stopped: 'fail' } as const;

/** The headline while students switch their nodes off and on. */
export function dropOutHeadline({ state, on, total }: QuorumCount): HeadlineText {
  if (state === 'painting' && on === total)
    return { text: t('invitation'), tone: 'info', detail: t('invitation.detail') };
  return {
    text: t(state, { off: total - on }),
    tone: TONES[state],
    term: t(`term.${state}`),
    detail: t(`${state}.detail`, { on, total }),
  };
}
