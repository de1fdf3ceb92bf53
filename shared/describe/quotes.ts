import type { OperationRequest, StoredValue } from '../sim/operation.ts';
import { t } from './messages.ts';
import { requestLabel } from './requests/request-label.ts';
import { valueText } from './values.ts';

const QUOTED_MAX = 44;
/** A sentence does not know the other values, so it keeps the end too, where they most often differ. */
const END_LENGTH = 14;

function quote(text: string): string {
  const characters = [...text];
  if (characters.length <= QUOTED_MAX) return t('quoted', { text });
  const kept = [...characters.slice(0, QUOTED_MAX - END_LENGTH - 1), '…', ...characters.slice(-END_LENGTH)];
  return t('quoted', { text: kept.join('') });
}

export function quotedValue(value: StoredValue): string {
  return quote(valueText(value));
}

export function quotedRequest(request: Pick<OperationRequest, 'kind' | 'key' | 'value' | 'to'>): string {
  return quote(requestLabel(request));
}
