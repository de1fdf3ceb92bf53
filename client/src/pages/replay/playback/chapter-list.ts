import type { OpenedRecording } from '../run/open.ts';
import type { ReplayRun } from '../run/replay-run.svelte.ts';
import { spansOf, type PlayerChapter } from './chapters.ts';
import type { Footage } from './moments.ts';
import { parseStep, type Position } from './position.ts';
import type { RecordingSource } from './stored-recordings.svelte.ts';
import { Track } from './track.ts';

/** A player's chapters, each with its recording and its track. */
export class ChapterList {
  readonly all: readonly PlayerChapter[];
  readonly #first: PlayerChapter;
  readonly #recordings: RecordingSource;
  /** Playing asks for these in every frame. A track changes when its recording arrives. */
  readonly #tracks = new Map<PlayerChapter, { readonly run: ReplayRun | null; readonly track: Track }>();

  constructor(chapters: readonly PlayerChapter[], recordings: RecordingSource) {
    const [first] = chapters;
    if (first === undefined) throw new Error('a player needs a chapter');
    this.all = chapters;
    this.#first = first;
    this.#recordings = recordings;
  }

  chapterAt(position: Position): PlayerChapter {
    const found =
      'step' in position
        ? this.#named(parseStep(position.step).chapterId)
        : this.#covering(position.recording, position.at);
    return found ?? this.#first;
  }

  neighbourOf(chapter: PlayerChapter, direction: 1 | -1): PlayerChapter | undefined {
    return this.all[this.all.indexOf(chapter) + direction];
  }

  /** Null until it has been loaded, and for a chapter that has none. */
  recordingOf({ recording }: PlayerChapter): OpenedRecording | null {
    return recording === null ? null : (this.#recordings.get(recording) ?? null);
  }

  trackOf(chapter: PlayerChapter): Track {
    const run = this.recordingOf(chapter)?.run ?? null;
    const known = this.#tracks.get(chapter);
    if (known?.run === run) return known.track;
    const track = new Track(chapter, this.#footageOf(chapter));
    this.#tracks.set(chapter, { run, track });
    return track;
  }

  #footageOf(chapter: PlayerChapter): Footage | null {
    const { run = null, scenes = [] } = this.recordingOf(chapter) ?? {};
    if (run === null) return null;
    const { entries } = run.recording;
    const sharing = this.#sharing(chapter.recording);
    const span = spansOf(sharing, entries, run.end)[sharing.indexOf(chapter)];
    return span === undefined ? null : { ...span, entries, sceneEnds: scenes.map(({ lastAt }) => lastAt) };
  }

  /** A chapter's ID changes when its replay arrives, so an unknown one stands for the first of its act. */
  #named(id: string): PlayerChapter | undefined {
    const hasId = (chapter: PlayerChapter): boolean => `${chapter.id}-`.startsWith(`${id}-`);
    const isFromAct = ({ chapter }: PlayerChapter): boolean => (chapter?.act ?? 0) >= parseInt(id);
    return this.all.find(hasId) ?? this.all.find(isFromAct);
  }

  #covering(recording: string, at: number): PlayerChapter | undefined {
    const sharing = this.#sharing(recording);
    const endOf = (chapter: PlayerChapter): number => this.trackOf(chapter).footage?.until ?? Infinity;
    return sharing.find((chapter) => at <= endOf(chapter)) ?? sharing.at(-1);
  }

  #sharing(recording: string | null): PlayerChapter[] {
    return this.all.filter((chapter) => chapter.recording === recording);
  }
}
