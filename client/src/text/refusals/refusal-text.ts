import type { ServerPayload } from '#shared/wire/events.ts';
import type { ConnectionRefusal, RefusalCode } from '#shared/wire/refusals.ts';
import type { ResumeError } from '#shared/wire/resume-error.ts';
import { t } from './messages.ts';

/** A refusal from the server, or the page's own account of a request that did not get through. */
export type Failure = {
  readonly code: RefusalCode | 'offline' | 'no-answer' | 'too-large';
  readonly message?: string | undefined;
  readonly reason?: string | undefined;
  readonly values?: Readonly<Record<string, string | number>> | undefined;
};

/** Why a request failed: its reason if this page knows it, or else the server's message, or else its code. */
export function failureText({ code, message = '', reason, values }: Failure): string {
  const known = reason === undefined ? null : t.lookUp(`reason.${reason}`, values);
  if (known !== null) return known;
  if (code !== 'refused' || message === '') return t(`code.${code}`);
  return t('unknownReason', { message: withoutField(message) });
}

/** The frozen engine refuses a command as `field: reason`, and the field means nothing to a teacher. */
export function withoutField(message: string): string {
  return message.replace(/^[\w.]+: |\.$/g, '');
}

type RefusedConnection = {
  readonly reason: Exclude<ConnectionRefusal, 'crowded' | 'reload'>;
  readonly closed?: { readonly obstacle: ResumeError | null };
};

/** Why the page cannot connect to a class. */
export function connectionRefusalText({ reason, closed }: RefusedConnection): string {
  const resumeError = closed?.obstacle ?? null;
  return resumeError === null
    ? t(`connection.${reason}`)
    : t('cannotResumeBecause', { explanation: resumeErrorText(resumeError) });
}

/** Why the server disconnected this page. */
export function goneText(reason: ServerPayload<'gone'>['reason']): string {
  return t(`gone.${reason}`);
}

/** Why a class that has not ended admits nobody. */
export function resumeErrorText(error: ResumeError): string {
  return error.kind === 'damaged' ? t('resume.damaged', error) : t(`resume.${error.kind}`);
}
