import { locationOf } from '../../../../../shared/classroom/recording-id.ts';
import { common } from '../../../text/common.ts';
import { formatList } from '../../../text/lists.ts';
import { t } from '../messages.ts';

export function refusalText(code: keyof typeof common.refusal, message: string): string {
  if (code !== 'refused' || message === '') return common.refusal[code];
  return t('refused', { reason: withoutField(message) });
}

/** For a command that only some clusters refused. */
export function partialFailureText(
  refused: readonly { readonly cluster: string; readonly message: string }[],
): string {
  const numbers = refused.map(({ cluster }) => String(locationOf(cluster).cluster));
  const reason = withoutField(refused[0]?.message ?? '');
  return t('notEverywhere', { count: numbers.length, clusters: formatList(numbers, 'commas'), reason });
}

/** The frozen engine refuses a command as `field: reason`, and the field means nothing to a teacher. */
function withoutField(message: string): string {
  return message.replace(/^[\w.]+: /, '');
}
