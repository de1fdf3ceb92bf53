import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { Hello } from '#shared/wire/events.ts';
import type { Query } from './line.ts';
import type { World } from './person.ts';
import type { Room } from './room.ts';
import { Screen } from './screen.ts';

/** Somebody whom the instructor has given the link to the console, which is good until there is a new secret. */
export class Colleague extends Screen {
  readonly #secret: string;

  constructor(name: string, room: Room, world: World, secret: string) {
    super(name, room, world);
    this.#secret = secret;
  }

  protected override get simulations(): boolean {
    return false;
  }

  /** Like a console of an earlier release, it does not ask for deltas. */
  protected override query(): Query {
    return { room: this.room.code };
  }

  protected override hello(): Hello {
    return { wire: WIRE_VERSION, role: 'instructor', secret: this.#secret };
  }

  protected override refused(reason: string): void {
    if (reason === 'not-allowed') this.#lose();
  }

  protected override handleGone(reason: string): void {
    if (reason === 'rotated') this.#lose();
  }

  #lose(): void {
    if (!this.room.hasNewSecret) this.world.promises.break('P4', 'a colleague is locked out');
    this.isDone = true;
  }
}
