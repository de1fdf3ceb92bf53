import type { ReasonValues, RefusalReason } from '#shared/wire/refusal-reasons.ts';
import type { Refusal, RefusalCode } from '#shared/wire/refusals.ts';
import { clipMessage } from '#server/base/clip-message.ts';

/** A request's result, or a refusal, which means that it had no effect. */
export type RequestResult<T extends object> = ({ readonly ok: true } & T) | Refusal;

/** Give a `reason` wherever a teacher or student can meet the refusal, so that their page can word it. */
export function refusal(code: RefusalCode, message: string): Refusal;
export function refusal<Reason extends RefusalReason>(
  code: RefusalCode,
  message: string,
  reason: Reason,
  ...values: ReasonValues<Reason>
): Refusal;
export function refusal(
  code: RefusalCode,
  message: string,
  reason?: RefusalReason,
  values?: Refusal['values'],
): Refusal {
  return {
    ok: false,
    code,
    message: clipMessage(message),
    ...(reason && { reason }),
    ...(values && { values }),
  };
}
