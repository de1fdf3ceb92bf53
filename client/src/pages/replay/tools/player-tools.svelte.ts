import { untrack } from 'svelte';
import { parseKey } from '#shared/boards/canvas/picture.ts';
import type { RequestChoice } from '#shared/story/list-round.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import type { Edit } from '#shared/what-if/edit.ts';
import type { ChangedRun } from '../../../features/change-past/changed-run.svelte.ts';
import { retryLoad } from '../../../net/retry-load.ts';
import { t } from '../messages.ts';
import type { PlayerChapter } from '../playback/chapters.ts';
import { Playback } from '../playback/playback.svelte.ts';
import { sourceOf } from '../playback/stored-recordings.svelte.ts';
import type * as toolParts from './parts.ts';

type Parts = typeof toolParts;

export type SlowMotionRequest = { readonly scope: RoundScope; readonly choice: RequestChoice };

const WHOLE_RUN: RoundScope = { board: 'plain', revealedAt: null };
/** A changed run starts to play this long before its first change. Virtual milliseconds. */
const LEAD_MS = 2000;

/** Asking why and changing the past, in the chapter that a playback shows. Create it while a component initialises. */
export class PlayerTools {
  /** Their code, which is loaded with the first recording. */
  parts: Parts | null = $state.raw(null);
  hasFailed = $state(false);
  changed: ChangedRun | null = $state.raw(null);
  /** The changed run, while it is being watched. */
  version: Playback | null = $state.raw(null);
  slowMotion: SlowMotionRequest | null = $state.raw(null);

  readonly #original: Playback;

  /** `change`: the edits in the page's address. */
  constructor(original: Playback, change: string | null) {
    this.#original = original;
    let linked = change;
    if (change !== null) original.askForFootage();

    const isNeeded = $derived(original.needsRecording && original.chapter.recording !== null);
    $effect(() => {
      if (!isNeeded) return;
      retryLoad(() => import('./parts.ts')).then(
        (parts) => (this.parts = parts),
        () => (this.hasFailed = true),
      );
    });

    // A story that is loaded again has equal chapters, and must not discard the edits.
    const scopeJson = $derived(JSON.stringify(original.chapter.scope));
    $effect(() => {
      const [{ parts }, { run }] = [this, original];
      if (parts === null || run === null) return;
      const scope = JSON.parse(scopeJson) as RoundScope | null;
      const changed = new parts.ChangedRun({ recording: run.recording, scope });
      this.changed = changed;
      untrack(() => linked !== null && changed.open(linked));
      linked = null;
      return () => {
        changed.close();
        this.changed = this.version = null;
      };
    });

    // Moving on in the original leaves a comparison.
    const whereabouts = $derived(original.isPlaying ? null : JSON.stringify(original.position));
    $effect(() => {
      const isAtRest = whereabouts !== null;
      return () => isAtRest && untrack(() => this.discardChanges());
    });
  }

  /** The playback on screen. */
  get playback(): Playback {
    return this.version ?? this.#original;
  }

  /** The edits, as an address keeps them; null if there are none. */
  get changeText(): string | null {
    const { edits = [] } = this.changed ?? {};
    return edits.length === 0 ? null : (this.parts?.editsText(edits) ?? null);
  }

  get isComparing(): boolean {
    const { changed, version } = this;
    return changed !== null && version === null && (changed.edits.length > 0 || changed.problem !== null);
  }

  edit(edit: Edit): void {
    this.playback.pause();
    this.compare();
    this.changed?.add(edit);
  }

  compare(): void {
    this.version = null;
  }

  discardChanges(): void {
    this.version = null;
    this.changed?.set([]);
  }

  watchVersion(): void {
    const { recording = null, from = 0 } = this.changed?.result ?? {};
    if (recording === null || this.parts === null) return;
    const { chapter, track } = this.#original;
    const opened = this.parts.openRecording(recording, null);
    const span = { from: track.footage?.from ?? 0, until: opened.run?.end ?? 0 };
    const chapters: PlayerChapter[] = [
      {
        ...chapter,
        title: `${t('yourVersion')} · ${chapter.title}`,
        steps: [],
        own: null,
        // A round's stored findings do not hold for it, but a shop's design does.
        chapter: chapter.chapter?.kind === 'board' ? chapter.chapter : null,
        scope: chapter.scope && { ...chapter.scope, revealedAt: null },
        span,
      },
    ];
    const start = { recording: chapter.recording ?? '', at: Math.max(span.from, from - LEAD_MS) };
    this.version = new Playback(() => chapters, sourceOf(opened), start);
    this.version.toggle();
  }

  /** Without a choice, it follows the chapter's most telling request. */
  follow(choice: RequestChoice = {}): void {
    const { playback } = this;
    playback.pause();
    playback.askForFootage();
    this.slowMotion = { scope: scopeFor(choice, playback.chapter.scope), choice };
  }

  closeSlowMotion(): void {
    this.slowMotion = null;
  }
}

/** A request from the list, or a cell of the warm-up, may lie outside the chapter's round. */
function scopeFor({ request, key = '' }: RequestChoice, scope: RoundScope | null): RoundScope {
  const cell = parseKey(key);
  if (request !== undefined) return WHOLE_RUN;
  if (cell === null || (scope?.board === 'canvas' && scope.picture.number === cell.number))
    return scope ?? WHOLE_RUN;
  return { board: 'canvas', picture: { number: cell.number, size: cell.size }, revealedAt: null };
}
