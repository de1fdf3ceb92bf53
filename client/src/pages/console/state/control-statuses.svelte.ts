import type { ClientEventName } from '../../../../../shared/wire/events.ts';
import type { RequestResult } from '../../../net/connection.ts';
import { refusalText } from '../words.ts';

export type Refused = Extract<RequestResult<ClientEventName>, { ok: false }>;
/** `note`: what the instructor has to know although it was done. */
export type Outcome = { readonly ok: true; readonly note?: string } | Refused;

/** How the last request of one control stands. */
type ControlStatus =
  { readonly kind: 'asked'; readonly number: number } | { readonly kind: 'told'; readonly text: string };

/**
 * How the requests of this console stand. Each comes from a control, named by a text of the control's own choice,
 * so that a refusal is shown where the person was looking when they asked.
 */
export class ControlStatuses {
  #statuses: { readonly [control: string]: ControlStatus } = $state.raw({});
  #count = 0;

  /** True while the control's last request has no answer. */
  isPending(control: string): boolean {
    return this.#statuses[control]?.kind === 'asked';
  }

  /** Why the control's last request was refused, in words; null when it was not, or a newer one is under way. */
  refusal(control: string): string | null {
    const status = this.#statuses[control];
    return status?.kind === 'told' ? status.text : null;
  }

  dismiss(control: string): void {
    this.#set(control, null);
  }

  protected async settle(control: string, send: () => Promise<Outcome>): Promise<boolean> {
    const number = ++this.#count;
    this.#set(control, { kind: 'asked', number });
    const answer = await send();
    const status = this.#statuses[control];
    // A newer request of the same control speaks for it; an old answer must not cover that up.
    if (status?.kind === 'asked' && status.number === number) {
      const text = answer.ok ? answer.note : textOf(answer);
      this.#set(control, text === undefined ? null : { kind: 'told', text });
    }
    return answer.ok;
  }

  #set(control: string, status: ControlStatus | null): void {
    const { [control]: _, ...rest } = this.#statuses;
    this.#statuses = status === null ? rest : { ...rest, [control]: status };
  }
}

function textOf(refusal: Refused): string {
  return refusalText(refusal.code, 'message' in refusal ? refusal.message : '');
}
