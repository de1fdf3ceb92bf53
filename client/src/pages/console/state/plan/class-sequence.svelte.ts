import type { Entry, Position } from '#shared/sequence/entries.ts';
import { positionAfter, positionBefore, positionOfSlide } from '#shared/sequence/navigation.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { ClassroomState } from '#client/src/live/classroom.svelte.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { ControlStatuses } from '../control-statuses.svelte.ts';
import type { Presses } from '../presses.svelte.ts';
import type { ClassSlides } from './class-slides.svelte.ts';

const CONTROL = 'position';

type Classroom = Pick<ClassroomState, 'steps' | 'summary'> & {
  readonly presses: Presses;
  readonly slides: ClassSlides;
};

/** What the class's wall has shown, and the teacher's way back through it. */
export class ConsoleSequence extends ControlStatuses {
  /** The position that waits for the teacher's confirmation, because it has the answer to what the class is repeating. */
  confirming: Position | null = $state.raw(null);
  #earlier: readonly Entry[] = $state.raw([]);
  #current: ServerPayload<'sequence'> = $state.raw({
    entries: [],
    present: null,
    lookingAt: null,
    spoilers: [],
  });
  #requested: Position | null = $state.raw(null);
  /** The ID of the entry that the teacher has picked in the overview, until they leave it. */
  #jumpedTo: number | null = $state(null);
  readonly #classroom: Classroom;
  readonly #connection: Pick<Connection, 'request'>;

  /** Of all meetings. The two events that have them arrive one after the other, so they can overlap for a moment. */
  readonly entries: readonly Entry[] = $derived([
    ...this.#earlier,
    ...this.#current.entries.filter(({ id }) => id > (this.#earlier.at(-1)?.id ?? 0)),
  ]);

  /** Null while the wall shows the present. It includes a request that is still on its way, so that each press counts. */
  readonly lookingAt: Position | null = $derived(
    this.isPending(CONTROL) ? this.#requested : this.#current.lookingAt,
  );

  constructor(classroom: Classroom, connection: Pick<Connection, 'on' | 'request' | 'onStatus'>) {
    super(connection, classroom.presses);
    this.#classroom = classroom;
    this.#connection = connection;
    connection.on('earlier-meetings', ({ entries }) => (this.#earlier = entries));
    connection.on('sequence', (current) => (this.#current = current));
  }

  /** Where the class is. Null if that has no entry, as in a lobby. */
  get present(): Position | null {
    return this.#current.present;
  }

  get warning(): string | null {
    return this.refusal(CONTROL);
  }

  /** What Back shows. Null at the meeting's first screen. */
  get before(): Position | null {
    const { present, lookingAt, entries } = this;
    const { slides, steps, summary } = this.#classroom;
    if (lookingAt !== null) return positionBefore(entries, lookingAt);
    // The wall has not shown a page that is still on its way, but the teacher has pressed for it.
    if (present !== null && slides.pendingTurns > 0)
      return { ...present, step: present.step + slides.pendingTurns - 1 };
    // From a comparison, Back has already led through the steps of its round.
    const round = steps?.shown == null ? undefined : entries.findLast((one) => isRoundOf(one, summary?.act));
    return positionBefore(entries, round === undefined ? present : { entry: round.id, step: 0 });
  }

  /** What the large button shows while the teacher looks back. Null if that is the present. */
  get after(): Position | null {
    const { lookingAt } = this;
    const after = lookingAt && positionAfter(this.entries, lookingAt, this.present);
    // A teacher who has picked one result wants to go on with the lecture, whereas slides are often shown in a row.
    const isRecap = lookingAt?.entry === this.#jumpedTo && this.entryAt(lookingAt)?.kind !== 'pages';
    return isRecap && after?.entry !== lookingAt?.entry ? null : after;
  }

  /** Whether the round that the comparison on the wall replays was the last thing before it. */
  get isComparisonAfterItsRound(): boolean {
    const previous = this.entryAt(positionBefore(this.entries, this.present));
    return previous !== null && isRoundOf(previous, this.#classroom.summary?.act);
  }

  entryAt(position: Position | null): Entry | null {
    return this.entries.find(({ id }) => id === position?.entry) ?? null;
  }

  /** Like `show`, for a screen that the teacher has picked instead of leafing back to it. */
  jumpTo(position: Position): Promise<boolean> {
    this.#jumpedTo = position.entry;
    return this.show(position);
  }

  /** Null returns to the present. Resolves to false if it fails, or waits for `confirming`. */
  async show(position: Position | null): Promise<boolean> {
    if (position?.entry !== this.#jumpedTo) this.#jumpedTo = null;
    const isSpoiler = position !== null && this.#current.spoilers.includes(position.entry);
    if (!isSpoiler || position.entry === this.lookingAt?.entry) return this.#send(position);
    this.confirming = position;
    return false;
  }

  answerConfirmation(isConfirmed: boolean): void {
    if (isConfirmed && this.confirming !== null) void this.#send(this.confirming);
    this.confirming = null;
  }

  /** Returns false, and does nothing, if the class has not seen that slide. */
  goToSlide(number: number): boolean {
    const position = positionOfSlide(this.entries, number);
    if (position !== null) void this.show(position);
    return position !== null;
  }

  #send(position: Position | null): Promise<boolean> {
    const isPresent = position?.entry === this.present?.entry && position?.step === this.present?.step;
    this.#requested = isPresent && this.#classroom.slides.pendingTurns === 0 ? null : position;
    return this.track(CONTROL, () => this.#connection.request('show-earlier', { position }));
  }
}

function isRoundOf(entry: Entry, act: number | undefined): boolean {
  return entry.kind === 'round' && entry.act === act;
}
