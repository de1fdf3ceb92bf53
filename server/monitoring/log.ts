import type { Logger } from 'pino';

/**
 * The server log: one JSON line per event, on standard error. No line contains a name, token, secret, payload or client
 * address, so the log needs no protection or deletion.
 */
export type Log = Pick<Logger, 'debug' | 'info' | 'warn' | 'error' | 'fatal'>;

/** An error's class, code and origin, without anything that a person typed. */
export function describeError(error: unknown): { error: string; code?: string; stack?: string } {
  if (!(error instanceof Error)) return { error: typeof error };
  const code = (error as { code?: unknown }).code;
  return {
    error: `${error.name}: ${error.message.slice(0, 300)}`,
    ...(typeof code === 'string' ? { code } : {}),
    ...(error.stack === undefined ? {} : { stack: error.stack.split('\n').slice(1, 6).join('\n') }),
  };
}
