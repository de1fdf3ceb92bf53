import { mainChapters, type Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
import { recallChapters } from '../../features/analysis/recall.ts';
import { fetchRecordingText } from '../../net/recordings.ts';

/** The story of each act of a class that has ended, replayed from its recording. */
export class ActStories {
  #chapters: Readonly<Record<string, readonly Chapter[]>> = $state.raw({});
  readonly #requested: string[] = [];
  /** One recording is replayed at a time. */
  #queue = Promise.resolve();

  /** Empty until it is loaded, if this browser may not read the recording, and for an act without faults. */
  of(recording: string): readonly Chapter[] {
    return this.#chapters[recording] ?? [];
  }

  load(recording: string): void {
    if (this.#requested.includes(recording)) return;
    this.#requested.push(recording);
    this.#queue = this.#queue.then(async () => {
      const text = await fetchRecordingText(recording);
      const chapters = text === null ? [] : mainChapters(await recallChapters(text));
      this.#chapters = { ...this.#chapters, [recording]: chapters };
    });
  }
}
