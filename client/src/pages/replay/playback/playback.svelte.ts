import { untrack } from 'svelte';
import { clamp } from '../../../diagrams/base/geometry.ts';
import type { StoryStep } from '../../../features/story/step.ts';
import { UPDATE_EVERY_MS, WORK_MS } from '../../../ui/frames.ts';
import type { OpenedRecording } from '../run/open.ts';
import type { ReplayRun } from '../run/replay-run.svelte.ts';
import { spansOf, type PlayerChapter } from './chapters.ts';
import { isOfCluster } from './moments.ts';
import { Track, type Place } from './track.ts';

/** `step`: a chapter's ID or an act's number, perhaps with a step's key, as in `2-1-3/result`. */
export type Position = { readonly step: string } | { readonly recording: string; readonly at: number };

/** Where a player gets its recordings. */
export interface RecordingSource {
  /** Undefined until it has been loaded. Reactive. */
  get(id: string): OpenedRecording | undefined;
  load(id: string): void;
  /** Tries again after a failure. */
  reload?(id: string): void;
}

/** Virtual milliseconds for each real one. */
export const SPEEDS: readonly number[] = [0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];
/** A longer gap between frames says that the page was hidden. */
const FRAME_MAX_MS = 250;

/** Where a player stands in its chapters, and how it moves on. It keeps the replay of the chapter's recording in step. */
export class Playback {
  isPlaying = $state(false);
  speed = $state(1);

  readonly #readChapters: () => readonly PlayerChapter[];
  readonly #recordings: RecordingSource;
  #position: Position = $state.raw({ step: '' });
  /** How long the current step has been playing. */
  #heldMs = $state(0);
  #hasAskedForFootage = $state(false);
  /** The cluster is wanted even at a step that has a picture of its own. */
  #showsCluster = $state(false);
  #wantsOutage = false;
  #lastTick: number | null = null;
  #lastUpdate = -Infinity;
  #unshownMs = 0;

  readonly chapters: readonly PlayerChapter[] = $derived.by(() => this.#readChapters());
  readonly chapter: PlayerChapter = $derived.by(() => this.#chapterAt(this.#position));
  readonly opened: OpenedRecording | null = $derived.by(() => this.#openedFor(this.chapter));
  readonly run: ReplayRun | null = $derived(this.opened?.run ?? null);
  readonly track: Track = $derived.by(() => this.#trackOf(this.chapter));

  readonly place: Place = $derived.by(() => {
    const position = this.#position;
    if ('at' in position) return this.run === null ? this.track.opening : { at: position.at };
    const [id, key = ''] = position.step.split('/');
    const isKnown = id === this.chapter.id && this.track.momentAt({ key }) !== undefined;
    return isKnown ? { key } : this.track.opening;
  });

  readonly step: StoryStep | null = $derived(this.track.momentAt(this.place)?.step ?? null);

  /** The time at which the recording is shown; null while a step shows its stored picture. */
  readonly clusterAt: number | null = $derived.by(() => {
    const { run, step, chapter } = this;
    if (run === null) return null;
    // Only the stored picture rings a student's own strokes.
    const isReplaced = step === null || (isOfCluster(step) && chapter.own?.strokes === undefined);
    return isReplaced || this.#showsCluster ? clamp(this.track.timeOf(this.place), 0, run.end) : null;
  });

  /** A student who only reads their results never downloads a recording. */
  readonly needsRecording: boolean = $derived.by(
    () =>
      this.#hasAskedForFootage || this.#showsCluster || this.chapter.own === null || 'at' in this.#position,
  );

  /** `chapters` must not be empty. */
  constructor(chapters: () => readonly PlayerChapter[], recordings: RecordingSource, start: Position) {
    this.#readChapters = chapters;
    this.#recordings = recordings;
    this.#position = start;
  }

  get isLoading(): boolean {
    return this.needsRecording && this.chapter.recording !== null && this.opened === null;
  }

  /** From the chapter's beginning, in milliseconds of playing. */
  get offset(): number {
    return Math.min(this.track.length, this.track.offsetOf(this.place) + this.#heldMs);
  }

  /** The position as an address should keep it. */
  get position(): Position {
    const { place, chapter } = this;
    if ('at' in this.#position) return this.#position;
    return 'key' in place ? { step: `${chapter.id}/${place.key}` } : this.#position;
  }

  /** For an effect: loads the recording that is needed, and brings its replay to the position. */
  sync(showsCluster: boolean): void {
    this.#showsCluster = showsCluster;
    const { needsRecording, chapter, run, clusterAt } = this;
    if (needsRecording && chapter.recording !== null) this.#recordings.load(chapter.recording);
    if (clusterAt !== null) untrack(() => run?.show(clusterAt));
  }

  askForFootage(): void {
    this.#hasAskedForFootage = true;
  }

  setSpeed(speed: number): void {
    this.speed = speed;
  }

  toggle(): void {
    this.askForFootage();
    if (!this.isPlaying && this.#isAtEnd()) this.#position = { step: this.chapters[0]?.id ?? '' };
    this.isPlaying = !this.isPlaying;
  }

  pause(): void {
    this.isPlaying = false;
  }

  reload(): void {
    if (this.chapter.recording !== null) this.#recordings.reload?.(this.chapter.recording);
  }

  /** Pauses halfway through the chapter's last fault, where a change matters most, as soon as its recording is here. */
  goToOutage(): void {
    this.pause();
    this.askForFootage();
    this.#wantsOutage = true;
  }

  openChapter(id: string): void {
    this.#goTo({ step: id });
  }

  /** Drags to an offset in the chapter. */
  scrubTo(offset: number): void {
    const { place, heldMs } = this.track.placeAt(clamp(offset, 0, this.track.length));
    this.#goToPlace(place);
    this.#heldMs = heldMs;
  }

  /** Pauses at a time of the chapter's recording, even if that lies in another chapter. */
  seek(at: number): void {
    this.pause();
    this.#goToPlace({ at: clamp(Math.floor(at), 0, this.run?.end ?? 0) });
  }

  next(): void {
    this.pause();
    this.#goToPlace(this.track.stopAfter(this.place));
  }

  previous(): void {
    this.pause();
    const place = this.track.stopBefore(this.place);
    const earlier = this.#neighbour(-1);
    if (place !== null || earlier === undefined) return this.#goToPlace(place ?? this.track.beginning);
    this.openChapter(earlier.id);
    this.#goToPlace(this.track.stopBefore(null) ?? this.track.opening);
  }

  /** One frame, in real milliseconds. */
  tick(realNow: number, clock: () => number): void {
    const elapsed = Math.min(FRAME_MAX_MS, realNow - (this.#lastTick ?? realNow));
    const deadline = clock() + Math.max(WORK_MS, elapsed / 2);
    const isOutOfTime = (): boolean => clock() > deadline;
    this.#lastTick = realNow;
    if (this.#wantsOutage && this.run !== null) this.#goToPlace({ at: this.track.middleOfOutage });
    if (this.isPlaying && !this.isLoading) {
      if ('step' in this.#position && !this.#position.step.includes('/'))
        this.#goToPlace(this.track.beginning);
      if ('key' in this.place) this.#hold(elapsed * this.speed, realNow);
      else this.#playFootage(elapsed * this.speed, realNow, clock, isOutOfTime);
    }
    this.run?.workInBackground(isOutOfTime);
  }

  #hold(ms: number, realNow: number): void {
    const moment = this.track.momentAt(this.place);
    if (moment === undefined) return;
    this.#unshownMs += ms;
    if (this.#heldMs + this.#unshownMs >= moment.holdMs)
      return this.#playOn(this.track.continuationOf(moment));
    if (realNow - this.#lastUpdate < UPDATE_EVERY_MS) return;
    this.#lastUpdate = realNow;
    this.#heldMs += this.#unshownMs;
    this.#unshownMs = 0;
  }

  #playFootage(ms: number, realNow: number, clock: () => number, isOutOfTime: () => boolean): void {
    const { run, track, place } = this;
    if (run === null) return this.#playOn(null);
    run.show(track.timeOf(place));
    const pause = track.pauseAfter(place);
    // Somebody who slows the replay down wants to see even heartbeats.
    const from = this.speed < 1 ? run.reached : track.nextActive(run.reached);
    if (from >= pause.at) return this.#playOn(pause.place);
    const isIntact = run.play({ from, until: Math.min(pause.at, from + ms) }, isOutOfTime);
    // Stored results do not depend on the damaged part.
    if (!isIntact) return pause.place === null ? this.seek(run.reached) : this.#playOn(pause.place);
    run.publishIfDue(realNow, clock);
    if (run.at !== track.timeOf(place)) this.#goToPlace({ at: run.at });
  }

  #playOn(place: Place | null): void {
    if (place === null && this.#neighbour(1) === undefined) {
      this.isPlaying = false;
      this.scrubTo(this.track.length);
    } else this.#goToPlace(place);
  }

  /** Null stands for the next chapter, if there is one. */
  #goToPlace(place: Place | null): void {
    const { id, recording } = this.chapter;
    const following = this.#neighbour(1);
    if (place === null) {
      if (following !== undefined) this.openChapter(following.id);
    } else if ('key' in place) this.#goTo({ step: `${id}/${place.key}` });
    else if (recording !== null) this.#goTo({ recording, at: place.at });
  }

  #goTo(position: Position): void {
    this.#position = position;
    this.#wantsOutage = false;
    this.#heldMs = this.#unshownMs = 0;
  }

  #isAtEnd(): boolean {
    return this.#neighbour(1) === undefined && this.offset >= this.track.length;
  }

  #neighbour(direction: 1 | -1): PlayerChapter | undefined {
    return this.chapters[this.chapters.indexOf(this.chapter) + direction];
  }

  /** A chapter's ID and steps change when its replay arrives, so an unknown one stands for the first of its act. */
  #chapterAt(position: Position): PlayerChapter {
    const { chapters } = this;
    const [first] = chapters;
    if (first === undefined) throw new Error('a player needs a chapter');
    if ('step' in position) {
      const [id = ''] = position.step.split('/');
      const isFromAct = ({ chapter }: PlayerChapter): boolean => (chapter?.act ?? 0) >= parseInt(id);
      const isMeant = (chapter: PlayerChapter): boolean => `${chapter.id}-`.startsWith(`${id}-`);
      return chapters.find(isMeant) ?? chapters.find(isFromAct) ?? first;
    }
    const sharing = chapters.filter(({ recording }) => recording === position.recording);
    const endsAfter = (chapter: PlayerChapter): boolean =>
      position.at <= (this.#trackOf(chapter).footage?.until ?? Infinity);
    return sharing.find(endsAfter) ?? sharing.at(-1) ?? first;
  }

  #openedFor({ recording }: PlayerChapter): OpenedRecording | null {
    return recording === null ? null : (this.#recordings.get(recording) ?? null);
  }

  /** Playing asks for these in every frame. */
  readonly #tracks = new WeakMap<PlayerChapter, { readonly run: ReplayRun | null; readonly track: Track }>();

  #trackOf(chapter: PlayerChapter): Track {
    const { run = null, scenes = [] } = this.#openedFor(chapter) ?? {};
    const known = this.#tracks.get(chapter);
    if (known?.run === run) return known.track;
    const sharing = this.chapters.filter(({ recording }) => recording === chapter.recording);
    const { entries = [] } = run?.recording ?? {};
    const span = run === null ? undefined : spansOf(sharing, entries, run.end)[sharing.indexOf(chapter)];
    const sceneEnds = scenes.map(({ lastAt }) => lastAt);
    const track = new Track(chapter, span === undefined ? null : { ...span, entries, sceneEnds });
    this.#tracks.set(chapter, { run, track });
    return track;
  }
}
