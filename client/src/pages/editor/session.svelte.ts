import { createContext } from 'svelte';
import type { Lesson } from '../../../../shared/teaching/lesson.ts';
import { BotPlayer } from '../../features/lesson-picker/bot-player.svelte.ts';
import type { Played } from '../../features/lesson-picker/dry-run.ts';
import type { Draft } from './drafts/draft.svelte.ts';
import { locateProblem, type LocatedProblem } from './problems.ts';

/** A draft, and what the bots say about it. While they play, the previous findings stay in view. */
export class EditorSession {
  readonly draft: Draft;
  readonly bots = new BotPlayer();
  readonly problem: LocatedProblem | null = $derived.by(() =>
    this.bots.result === null ? null : locateProblem(this.bots.result, this.lesson),
  );

  constructor(draft: Draft) {
    this.draft = draft;
  }

  get lesson(): Lesson {
    return this.draft.lesson;
  }

  get played(): Played | null {
    return this.bots.result?.played ?? null;
  }

  get isPlaying(): boolean {
    return this.bots.playedJson !== this.draft.json;
  }

  /** A server would accept the draft as it stands. */
  get isReady(): boolean {
    return !this.isPlaying && this.problem === null;
  }
}

export const [getSession, setSession] = createContext<EditorSession>();
