import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import type { OwnStory, Story } from '#shared/story/model.ts';
import { findMembership } from '#client/src/net/membership.ts';
import { storedSeats, type StoredSeat } from '#client/src/net/seat-tokens.ts';
import { fetchLinkedStory, fetchOwnStory, fetchStory, type StoryFailure } from '#client/src/net/story.ts';

/** `own`: null for everyone but a student of the class. `seat`: set if it is this browser's student. */
export type LoadedStory = {
  readonly story: Story;
  readonly own: OwnStory | null;
  readonly seat?: StoredSeat;
  /** Set if a student's link has opened it. */
  readonly linkKey?: string;
};

export type StoryRequest = () => Promise<LoadedStory | StoryFailure>;

const RETRY_MS = 1000;
/** A class's last results are stored just after it ends, so a story that should be over is asked for this often. */
const ENDING_ATTEMPTS = 6;
const COMPLETE_ATTEMPTS = 120;

/** The story of a student's class. */
export async function loadForSeat(seat: StoredSeat): Promise<LoadedStory | StoryFailure> {
  const own = await fetchOwnStory(seat);
  if (typeof own === 'string') return own;
  const story = await fetchStory(own.id, seat.token);
  return typeof story === 'string' ? story : { story, own, seat };
}

/** The story that a student's link opens. */
export async function loadForLink(id: string, linkKey: string): Promise<LoadedStory | StoryFailure> {
  const linked = await fetchLinkedStory(id, linkKey);
  return typeof linked === 'string' ? linked : { ...linked, linkKey };
}

/** The story of a class, without anybody's own part. */
export async function loadPublic(id: string, mayPrompt = false): Promise<LoadedStory | StoryFailure> {
  const story = await fetchStory(id, null, mayPrompt);
  return typeof story === 'string' ? story : { story, own: null };
}

/** The story of a class, with the part of this browser's student if it had one. */
export async function loadForBrowser(id: string): Promise<LoadedStory | StoryFailure> {
  const seats = storedSeats();
  const membership = seats.length === 0 ? null : await findMembership(id).catch(() => null);
  const seat = seats.find(({ code }) => code === parseRoomCode(membership?.code ?? ''));
  const loaded = seat === undefined ? 'private' : await loadForSeat(seat);
  // A student who was removed can still follow a public link.
  return loaded === 'private' ? loadPublic(id, true) : loaded;
}

export function isComplete({ story, own }: LoadedStory): boolean {
  return (
    own?.isPreparing !== true &&
    story.chapters.filter(isActChapter).every(({ state }) => state !== 'preparing')
  );
}

/** Asks until no chapter is being replayed any more. */
export async function loadComplete(request: StoryRequest): ReturnType<StoryRequest> {
  for (let attempt = 0; attempt < COMPLETE_ATTEMPTS; attempt++) {
    const result = await request();
    if (typeof result === 'string' || isComplete(result)) return result;
    await pause(RETRY_MS);
  }
  return 'unreachable';
}

/** Loads a story, and again while parts of it are missing. Create it while a component initialises. */
export class StoryLoader {
  loaded: LoadedStory | null = $state.raw(null);
  /** Null once anything has been loaded. */
  failure: StoryFailure | null = $state(null);
  #attempt = $state(0);

  /** `key` is what `load` takes, such as a class's ID. The story is loaded again when it or `isOver` changes. */
  constructor(
    key: () => string,
    load: (key: string) => ReturnType<StoryRequest>,
    isOver: () => boolean = () => false,
  ) {
    // A parent may pass equal values from objects that are new with every update.
    const wanted = $derived(key());
    const hasEnded = $derived(isOver());
    $effect(() => {
      void this.#attempt;
      const [current, mustBeOver] = [wanted, hasEnded];
      let isCurrent = true;
      const run = async (): Promise<void> => {
        for (let attempt = 1; isCurrent; attempt++) {
          const result = await load(current);
          if (!isCurrent) return;
          if (typeof result === 'string') this.failure = this.loaded === null ? result : null;
          else [this.loaded, this.failure] = [result, null];
          if (this.loaded === null) return;
          const isEarly = mustBeOver && attempt < ENDING_ATTEMPTS && !hasEnding(this.loaded.story);
          if (isComplete(this.loaded) && !isEarly) return;
          await pause(RETRY_MS * Math.min(attempt, 3));
        }
      };
      void Promise.resolve().then(run);
      return () => (isCurrent = false);
    });
  }

  retry(): void {
    this.failure = null;
    this.#attempt++;
  }
}

function hasEnding({ isOver, chapters }: Story): boolean {
  const last = chapters.findLast(isActChapter);
  return isOver && !(last?.kind === 'free-play' && last.totals === null);
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
