import type { OperationRequest, StoredValue } from '../sim/operation.ts';
import { requestLabel } from './request-words.ts';
import { valueText } from './values.ts';

const QUOTED_MAX = 44;

function quote(text: string): string {
  const characters = [...text];
  return `“${characters.length <= QUOTED_MAX ? text : `${characters.slice(0, QUOTED_MAX - 1).join('')}…`}”`;
}

export function quotedValue(value: StoredValue): string {
  return quote(valueText(value));
}

export function quotedRequest(request: Pick<OperationRequest, 'kind' | 'key' | 'value' | 'to'>): string {
  return quote(requestLabel(request));
}
