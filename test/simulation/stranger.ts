import type { ConnectionRefusal } from '#shared/wire/refusals.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { Hello } from '#shared/wire/events.ts';
import type { Line } from './line.ts';
import { pick } from './machine.ts';
import type { Answer, World } from './person.ts';
import type { Room } from './room.ts';

type Visit = { readonly code?: string; readonly hello: Hello; readonly refusal: ConnectionRefusal | null };

const wire = WIRE_VERSION;
const newcomer = { wire, role: 'student', token: null, resume: null } as const;

const VISITS: readonly Visit[] = [
  { code: 'ABC-DEF', hello: { wire, role: 'screen' }, refusal: 'no-room' },
  { hello: { wire: wire - 1, role: 'screen' }, refusal: 'reload' },
  { hello: { wire, role: 'instructor', secret: 'guessed-guessed-guess' }, refusal: 'not-allowed' },
  { hello: { ...newcomer, token: 'guessed-guessed-guess' }, refusal: 'not-allowed' },
  { hello: newcomer, refusal: null },
];

/** What somebody says who has no seat, and how that is refused. */
const WORDS = [
  ['command', { ref: 'stranger-000000000001', command: { kind: 'end' } }, 'not-allowed'],
  ['rename', { name: 'Somebody' }, 'no-seat'],
  ['join', { ref: 7 }, 'malformed'],
  ['shout', {}, 'malformed'],
] as const;
/** More than anybody is let say at once. */
const FLOOD = 130;

/** Somebody who does not belong to the class: with a wrong code, an old page, a guessed secret, or a browser gone mad. */
export class Stranger {
  readonly #room: Room;
  readonly #world: World;

  constructor(room: Room, world: World) {
    this.#room = room;
    this.#world = world;
  }

  /** Comes, is refused or leaves again, and must have learned and changed nothing. */
  visit(): void {
    const { network, promises, chance } = this.#world;
    const { code = this.#room.code, hello, refusal } = pick(VISITS, chance);
    const line = network.dial({ room: code }, hello, {
      onConnect: () => refusal === null && line !== null && this.#speak(line),
      onRefused: (reason) => {
        // A class that cannot be opened at the moment tells nobody more than that, and one that has ended gets old.
        const others = this.#room.mayHaveEnded ? ['crowded', 'ended', 'no-room'] : ['crowded', 'ended'];
        const [code] = reason.split(':');
        if (code !== refusal && !others.includes(reason))
          promises.break('P10', `a stranger who should hear ${refusal} heard ${reason}`);
      },
      onEvent: (event) => {
        // A server that stops says so to everybody.
        if (refusal !== null && event !== 'gone')
          promises.break('P10', `a stranger came in who should have heard ${refusal}`);
      },
      onClose: () => undefined,
    });
  }

  #speak(line: Line): void {
    const { promises, machine, chance } = this.#world;
    const [event, payload, refusal] = pick(WORDS, chance);
    const times = chance(4) === 0 ? FLOOD : 1;
    for (let i = 0; i < times; i++) {
      line.request(event, payload, (text) => {
        const answer = JSON.parse(text) as Answer;
        if (answer.ok || ![refusal, 'too-fast'].includes(answer.code as string))
          promises.break('P10', `a stranger said ${event} and heard ${text}`);
      });
    }
    machine.at(1000, () => line.break());
  }
}

/** Looks at a class for a moment, as a wall does. */
export function glance(code: string, { network, machine }: World): void {
  const nothing = () => undefined;
  const end = { onConnect: nothing, onRefused: nothing, onEvent: nothing, onClose: nothing };
  const line = network.dial({ room: code }, { wire, role: 'screen' }, end);
  machine.at(1000, () => line?.break());
}
