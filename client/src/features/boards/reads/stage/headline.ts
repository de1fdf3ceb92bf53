import { checkingCrashesHeadline } from '../../review/finding-text.ts';
import type { RoundView } from '#shared/wire/round.ts';
import type { HeadlineText } from '../../../round/headline.ts';
import { t as readsText } from '../messages.ts';
import { resultHeadline } from '../texts.ts';
import { t } from './messages.ts';

export function headlineOf({ phase, hadCrash, content: { summary } }: RoundView<'reads'>): HeadlineText {
  if (summary !== null) return resultHeadline(summary);
  if (phase === 'catch-up' && hadCrash) return checkingCrashesHeadline();
  if (phase === 'predict')
    return { text: readsText('predict.headline'), detail: readsText('predict.detail'), tone: 'info' };
  const step = phase === 'paint' || phase === 'catch-up' ? phase : 'warm-up';
  return {
    text: t(`${step}.headline`),
    detail: t(`${step}.detail`),
    tone: step === 'warm-up' ? 'ok' : 'info',
  };
}
