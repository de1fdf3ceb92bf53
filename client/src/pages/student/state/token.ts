import { browserStudent } from '../../../features/browser-data/browser-student.svelte.ts';
import { rememberLatestSeat } from '../../../net/seat-tokens.ts';
import { readStorage, writeStorage } from '../../../ui/storage.ts';

/** Tokens that the browser refused to store. They still let this page reconnect. */
const unstored = new Map<string, string>();
browserStudent.onDeparture(() => unstored.clear());

/** Where the token that keeps a seat is remembered: for each classroom, in the browser or in this tab alone. */
export class SeatToken {
  readonly #code: string;
  readonly #name: string;
  readonly #scope: 'browser' | 'tab';

  /** `?seat=new` in the address opens one more seat in this tab: for rehearsals with many tabs. */
  constructor(code: string, search: string) {
    browserStudent.checkTab();
    this.#code = code;
    this.#name = `seat:${code}`;
    this.#scope = new URLSearchParams(search).get('seat') === 'new' ? 'tab' : 'browser';
  }

  /** True if other tabs of this browser find the same seat. */
  get isShared(): boolean {
    return this.#scope === 'browser';
  }

  /** True if the token will be lost with this page. */
  get isVolatile(): boolean {
    return unstored.has(this.#name);
  }

  get value(): string | null {
    return unstored.get(this.#name) ?? readStorage(this.#name, this.#scope);
  }

  set value(token: string | null) {
    writeStorage(this.#name, token, this.#scope);
    if (token !== null && this.isShared) rememberLatestSeat(this.#code);
    unstored.delete(this.#name);
    if (token !== null && this.value !== token) unstored.set(this.#name, token);
  }
}
