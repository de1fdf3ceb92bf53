import { randomBytes } from 'node:crypto';
import type { Codes, Known } from '#server/owners/codes.ts';
import type { Owner, Sharing } from '#server/owners/owners.ts';
import { drawRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
import { drawBelow } from '#server/base/secrets.ts';

/** What processes share, in the memory of a test: who has which class, and what the codes stand for. */
export class SharedTable {
  readonly owners = new Map<string, Owner>();
  readonly #codes = new Map<RoomCode, Known>();
  #size = 0;

  /** The same table as one more process sees it. */
  join(): Sharing {
    let address = '';
    const { owners } = this;
    const own = new Map<string, Owner>();
    const isMine = (id: string) => own.has(id) && own.get(id) === owners.get(id);
    return {
      codes: this.#shared(),
      assets: { publish: () => Promise.resolve(), find: () => Promise.resolve(null) },
      name: `server ${++this.#size}`,
      start(port) {
        address = `127.0.0.1:${port}`;
        return Promise.resolve();
      },
      owners: {
        take(id) {
          if (!owners.has(id)) {
            const owner = { address, nonce: randomBytes(16).toString('hex') };
            own.set(id, owner);
            owners.set(id, owner);
          }
          return Promise.resolve(isMine(id));
        },
        leave(id) {
          if (isMine(id)) owners.delete(id);
          own.delete(id);
          return Promise.resolve();
        },
        holds: isMine,
        listen: () => undefined,
        ageMs: 0,
        get size() {
          return own.size;
        },
        find: (id) => Promise.resolve(isMine(id) ? null : (owners.get(id) ?? null)),
        isOwn: (id, nonce) => own.get(id)?.nonce === nonce,
        dismiss(id, { nonce }) {
          if (owners.get(id)?.nonce === nonce) owners.delete(id);
          return Promise.resolve();
        },
      },
    };
  }

  #shared(): Codes {
    const codes = this.#codes;
    return {
      take(id) {
        const code = drawRoomCode(drawBelow);
        codes.set(code, { id, lastUsed: Infinity });
        return Promise.resolve(code);
      },
      find: (code) => Promise.resolve(codes.get(code)),
      add: (code, id) => void codes.set(code, { id, lastUsed: Infinity }),
      remove: () => undefined,
      read: () => Promise.resolve(),
    };
  }
}
