import type { ClientEventName } from '../../../../../shared/wire/events.ts';
import type { RequestResult } from '../../../net/connection.ts';
import { refusalText } from '../words.ts';

export type Refused = Extract<RequestResult<ClientEventName>, { ok: false }>;
/** `note`: what the instructor has to know although it was done. */
export type Outcome = { readonly ok: true; readonly note?: string } | Refused;

/** How the last request of one control stands. */
type Standing =
  { readonly kind: 'asked'; readonly number: number } | { readonly kind: 'told'; readonly text: string };

/**
 * How the requests of this console stand. Each comes from a control, named by a text of the control's own choice,
 * so that a refusal is shown where the person was looking when they asked.
 */
export class Standings {
  #standing: { readonly [control: string]: Standing } = $state.raw({});
  #count = 0;

  /** True while the control's last request has no answer. */
  isPending(control: string): boolean {
    return this.#standing[control]?.kind === 'asked';
  }

  /** Why the control's last request was refused, in words; null when it was not, or a newer one is under way. */
  refusal(control: string): string | null {
    const standing = this.#standing[control];
    return standing?.kind === 'told' ? standing.text : null;
  }

  dismiss(control: string): void {
    this.#set(control, null);
  }

  protected async settle(control: string, send: () => Promise<Outcome>): Promise<boolean> {
    const number = ++this.#count;
    this.#set(control, { kind: 'asked', number });
    const answer = await send();
    const standing = this.#standing[control];
    // A newer request of the same control speaks for it; an old answer must not cover that up.
    if (standing?.kind === 'asked' && standing.number === number) {
      const text = answer.ok ? answer.note : textOf(answer);
      this.#set(control, text === undefined ? null : { kind: 'told', text });
    }
    return answer.ok;
  }

  #set(control: string, standing: Standing | null): void {
    const { [control]: _, ...rest } = this.#standing;
    this.#standing = standing === null ? rest : { ...rest, [control]: standing };
  }
}

function textOf(refusal: Refused): string {
  return refusalText(refusal.code, 'message' in refusal ? refusal.message : '');
}
