import type { OperationRequest, StoredValue } from '../sim/operation.ts';
import { t } from './messages.ts';
import { requestLabel } from './requests/request-label.ts';
import { valueText } from './values.ts';

const QUOTED_MAX = 44;

function quote(text: string): string {
  const characters = [...text];
  const fits = characters.length <= QUOTED_MAX;
  return t('quoted', { text: fits ? text : `${characters.slice(0, QUOTED_MAX - 1).join('')}…` });
}

export function quotedValue(value: StoredValue): string {
  return quote(valueText(value));
}

export function quotedRequest(request: Pick<OperationRequest, 'kind' | 'key' | 'value' | 'to'>): string {
  return quote(requestLabel(request));
}
