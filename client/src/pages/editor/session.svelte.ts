import { createContext } from 'svelte';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { BotPlayer } from '../../features/lesson-picker/bot-player.svelte.ts';
import type { DryRunResult } from '../../features/lesson-picker/dry-run.ts';
import { withAnswersMarked } from './answers.ts';
import type { Draft } from './drafts/draft.svelte.ts';
import { endAfterSteps } from './edits.ts';
import { ownLanguage } from './languages.ts';
import { findAuthoringProblem, locateProblem, type LocatedProblem } from './problems.ts';
import { t } from './text/edits/messages.ts';

/** A draft, and what the bots say about it. While they play, the previous findings stay in view. */
export class EditorSession {
  readonly draft: Draft;
  readonly bots = new BotPlayer();
  view: 'edit' | 'translate' = $state('edit');
  /** The translation that was last opened. Undo may have removed it since. */
  openedLanguage: string | null = $state(null);
  /** What the bots are to play. */
  readonly playableJson: string = $derived.by(() => JSON.stringify(withAnswersMarked(this.lesson)));
  readonly problem: LocatedProblem | null = $derived.by(() => {
    const { result } = this.bots;
    return findAuthoringProblem(this.lesson) ?? (result === null ? null : locateProblem(result, this.lesson));
  });

  /** The end of the run before and after `fitRunToSteps` last moved it. */
  #extension: { readonly from: number; readonly to: number } | null = null;

  constructor(draft: Draft) {
    this.draft = draft;
  }

  get lesson(): Lesson {
    return this.draft.lesson;
  }

  /** The languages that the draft has a translation in. */
  get languages(): string[] {
    return Object.keys(this.lesson.translations ?? {});
  }

  /** The translation that the Translate view shows. */
  get shownLanguage(): string | null {
    return this.languages.find((tag) => tag === this.openedLanguage) ?? this.languages[0] ?? null;
  }

  /** The language in which the draft is tried and started. Null if it has only its own. */
  get playedLanguage(): string | null {
    if (this.languages.length === 0) return null;
    return this.view === 'translate' ? this.shownLanguage : ownLanguage(this.lesson);
  }

  get played(): DryRunResult | null {
    return this.bots.result?.played ?? null;
  }

  get isPlaying(): boolean {
    return this.bots.playedJson !== this.playableJson;
  }

  /** A server would accept the draft as it stands. */
  get isReady(): boolean {
    return !this.isPlaying && this.problem === null;
  }

  openTranslation(language: string): void {
    this.view = 'translate';
    this.openedLanguage = language;
  }

  /** Extends the run to a step after its end, and takes that back when the step's time is corrected. */
  fitRunToSteps(): void {
    const { script } = this.lesson;
    const from = this.#extension?.to === script.until ? this.#extension.from : script.until;
    const to = endAfterSteps(script, from);
    this.#extension = { from, to };
    if (to === script.until) return;
    this.draft.report(t('endMoved', { from: script.until / 1000, to: to / 1000 }));
    script.until = to;
  }
}

export const [getSession, setSession] = createContext<EditorSession>();
