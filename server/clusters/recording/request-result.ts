import type { Refusal, RefusalCode } from '../../../shared/wire/refusals.ts';

/** A request's result, or a refusal, which means that it had no effect. */
export type RequestResult<T extends object> = ({ readonly ok: true } & T) | Refusal;

export function refusal(code: RefusalCode, message: string): Refusal {
  return { ok: false, code, message };
}
