import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
import { rememberLatestSeat } from '#client/src/net/seat-tokens.ts';
import { isKeptInMemory, readStorage, writeStorage } from '#client/src/ui/storage.ts';

/** Tokens that the browser refused to store. They still let this page reconnect. */
const unstored = new Map<string, string>();
const forgetUnstored = (): void => unstored.clear();

/** Where the token that keeps a seat is remembered: for each classroom, in the browser or in this tab alone. */
export class SeatToken {
  readonly #code: string;
  readonly #name: string;
  readonly #scope: 'browser' | 'tab';

  /** `?seat=new` in the address opens one more seat in this tab, for rehearsals. So does each frame of a solo class. */
  constructor(code: string, search: string) {
    browserStudent.checkTab();
    browserStudent.onDeparture(forgetUnstored);
    this.#code = code;
    this.#name = `seat:${code}`;
    const isExtraSeat = new URLSearchParams(search).get('seat') === 'new' || isKeptInMemory(code);
    this.#scope = isExtraSeat ? 'tab' : 'browser';
  }

  /** True if other tabs of this browser find the same seat. */
  get isShared(): boolean {
    return this.#scope === 'browser';
  }

  /** True if the token will be lost with this page. */
  get isVolatile(): boolean {
    return unstored.has(this.#name);
  }

  /** A blocked browser presents the blocked token until the server no longer knows it. */
  get value(): string | null {
    return this.#ownValue ?? browserStudent.blockedTokenOf(this.#code);
  }

  set value(token: string | null) {
    if (this.value === browserStudent.blockedTokenOf(this.#code))
      browserStudent.setBlockedToken(this.#code, null);
    writeStorage(this.#name, token, this.#scope);
    if (token !== null && this.isShared) rememberLatestSeat(this.#code);
    unstored.delete(this.#name);
    if (token !== null && this.#ownValue !== token) unstored.set(this.#name, token);
  }

  /** The server has said that this token is blocked. */
  noteBlock(): void {
    browserStudent.setBlockedToken(this.#code, this.value);
  }

  get #ownValue(): string | null {
    return unstored.get(this.#name) ?? readStorage(this.#name, this.#scope);
  }
}
