import type { AddressChange } from '#shared/wire/address-change.ts';
import type { WallSettings } from '../state/wall-settings.ts';

/** Browsers keep a token for one origin, so after a change of address every student joins as a new one. */
export class AddressWatch {
  readonly #wall: WallSettings;
  readonly #joinUrls: () => readonly string[];

  /** `joinUrls`: the first is the one on the wall. */
  constructor(wall: WallSettings, joinUrls: () => readonly string[]) {
    this.#wall = wall;
    this.#joinUrls = joinUrls;
  }

  /** Null unless the wall shows another address than the one at which students joined. */
  get change(): AddressChange | null {
    const from = this.#wall.current.usedOrigin;
    const to = this.#origin;
    return from === undefined || to === undefined || from === to ? null : { from, to };
  }

  /** A student has joined. If the address cannot be stored, the next join tries again. */
  noteUse(): void {
    if (this.#wall.current.usedOrigin === undefined) this.accept().catch(() => undefined);
  }

  /** Throws StoreError. */
  async accept(): Promise<void> {
    const origin = this.#origin;
    if (origin !== undefined) await this.#wall.setUsedOrigin(origin);
  }

  get #origin(): string | undefined {
    return /^https?:\/\/[^/]+/.exec(this.#joinUrls()[0] ?? '')?.[0];
  }
}
