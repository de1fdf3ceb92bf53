import { ActiveTime, type Span } from './active-time.ts';
import type { PlayerChapter } from './chapters.ts';
import { followsFootage, momentsOf, outagesIn, type Footage, type Moment } from './moments.ts';

/** In a chapter: one of its steps, or a time of its recording in virtual milliseconds. */
export type Place = { readonly key: string } | { readonly at: number };

/** `offset`: from the chapter's beginning, in milliseconds of playing. */
export type TrackMoment = Moment & { readonly offset: number };

/** Less footage than this between two steps would only flash. */
const GAP_MIN_MS = 2500;

/** A chapter's timeline: its recording without idle time, interrupted by the steps at which playing pauses. */
export class Track {
  readonly moments: readonly TrackMoment[];
  /** When the network was cut or a node was down, as offsets. */
  readonly outages: readonly Span[];
  readonly length: number;
  /** Null without a recording. */
  readonly footage: Footage | null;
  readonly #active: ActiveTime;

  constructor(chapter: PlayerChapter, footage: Footage | null) {
    const moments = momentsOf(chapter, footage);
    const times = moments.map(({ at }) => at);
    this.footage = footage;
    this.#active = new ActiveTime(footage ?? { from: 0, until: 0 }, footage?.entries ?? [], times);
    let held = 0;
    this.moments = moments.map((moment) => {
      const offset = held + this.#active.positionOf(moment.at);
      held += moment.holdMs;
      return { ...moment, offset };
    });
    this.length = held + this.#active.length;
    this.outages = (footage === null ? [] : outagesIn(footage)).map(({ from, until }) => ({
      from: this.offsetOf({ at: from }),
      until: this.offsetOf({ at: until ?? footage?.until ?? 0 }),
    }));
  }

  /** Where a chapter opens. */
  get opening(): Place {
    const first = this.moments.find(({ isStop }) => isStop);
    return first === undefined ? { at: this.#active.timeAt(0) } : placeOf(first);
  }

  /** Where playing begins: at the opening, or before it if that would skip what it shows. */
  get beginning(): Place {
    const step = this.moments.find(({ isStop }) => isStop)?.step ?? null;
    const hasLeadIn = this.footage !== null && (step === null || followsFootage(step));
    return hasLeadIn ? { at: this.#active.timeAt(0) } : this.opening;
  }

  /** The time by which half of the requests in the last fault had been sent, or else half of the chapter's. */
  get middleOfOutage(): number {
    const { entries = [], from = 0, until = 0 } = this.footage ?? {};
    const requests = entries.filter(
      ({ at, command }) => command.kind === 'operate' && at >= from && at <= until,
    );
    const during = (this.footage === null ? [] : outagesIn(this.footage)).map((outage) =>
      requests.filter(({ at }) => at >= outage.from && at < (outage.until ?? Infinity)),
    );
    const chosen = during.findLast(({ length }) => length > 0) ?? requests;
    return chosen[Math.floor(chosen.length / 2)]?.at ?? from;
  }

  momentAt(place: Place): TrackMoment | undefined {
    return 'key' in place ? this.moments.find(({ step }) => step?.key === place.key) : undefined;
  }

  /** The moment at a place, or the last one before it. */
  latestMoment(place: Place): TrackMoment | undefined {
    return this.moments[this.#indexAfter(place) - 1];
  }

  timeOf(place: Place): number {
    return 'at' in place ? place.at : (this.momentAt(place)?.at ?? 0);
  }

  offsetOf(place: Place): number {
    if ('key' in place) return this.momentAt(place)?.offset ?? 0;
    const held = this.moments.reduce((sum, { at, holdMs }) => sum + (at < place.at ? holdMs : 0), 0);
    return held + this.#active.positionOf(place.at);
  }

  /** `heldMs`: how far into a step the offset lies. */
  placeAt(offset: number): { readonly place: Place; readonly heldMs: number } {
    const passed = this.moments.filter((moment) => moment.holdMs > 0 && moment.offset <= offset);
    const last = passed.at(-1);
    if (last !== undefined && (offset <= last.offset + last.holdMs || this.footage === null))
      return { place: placeOf(last), heldMs: Math.min(last.holdMs, offset - last.offset) };
    const held = passed.reduce((sum, { holdMs }) => sum + holdMs, 0);
    return { place: { at: Math.round(this.#active.timeAt(offset - held)) }, heldMs: 0 };
  }

  /** The clicker's next stop; null after the last. */
  stopAfter(place: Place): Place | null {
    const next = this.moments.slice(this.#indexAfter(place)).find(({ isStop }) => isStop);
    return next === undefined ? null : placeOf(next);
  }

  /** Null before the first. Without a place, it is the last stop. */
  stopBefore(place: Place | null): Place | null {
    const own = place && this.momentAt(place);
    const isEarlier = (moment: TrackMoment, index: number): boolean =>
      own ? index < this.moments.indexOf(own) : moment.at < (place === null ? Infinity : this.timeOf(place));
    const previous = this.moments.findLast((moment, index) => moment.isStop && isEarlier(moment, index));
    return previous === undefined ? null : placeOf(previous);
  }

  /** The next step at which playing pauses, or the end of the footage. `place` is null at the chapter's end. */
  pauseAfter(place: Place): { readonly at: number; readonly place: Place | null } {
    const next = this.moments.slice(this.#indexAfter(place)).find(({ holdMs }) => holdMs > 0);
    return { at: next?.at ?? this.footage?.until ?? 0, place: next === undefined ? null : placeOf(next) };
  }

  /** Where playing goes on after a step; null at the chapter's end. */
  continuationOf(moment: TrackMoment): Place | null {
    const pause = this.pauseAfter(placeOf(moment));
    const gapMs = this.#active.positionOf(pause.at) - this.#active.positionOf(moment.at);
    const next = pause.place && this.momentAt(pause.place)?.step;
    const isWorthPlaying = gapMs >= GAP_MIN_MS || (gapMs > 0 && next != null && followsFootage(next));
    return isWorthPlaying ? { at: moment.at + 1 } : pause.place;
  }

  /** The first time from `at` on at which something happens; infinite if there is none. */
  nextActive(at: number): number {
    return this.#active.next(at);
  }

  /** A time comes before the steps that share it. */
  #indexAfter(place: Place): number {
    const own = this.momentAt(place);
    if (own !== undefined) return this.moments.indexOf(own) + 1;
    const time = this.timeOf(place);
    const index = this.moments.findIndex(({ at, step }) => at > time || (at === time && step !== null));
    return index === -1 ? this.moments.length : index;
  }
}

function placeOf({ step, at }: Moment): Place {
  return step === null ? { at } : { key: step.key };
}
