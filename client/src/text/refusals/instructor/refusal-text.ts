import { failureText, type Failure } from '../refusal-text.ts';
import { t } from './messages.ts';

export function instructorFailureText(failure: Failure): string {
  const { reason, values } = failure;
  return (reason === undefined ? null : t.lookUp(`reason.${reason}`, values)) ?? failureText(failure);
}
