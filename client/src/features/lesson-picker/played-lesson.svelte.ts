import * as v from 'valibot';
import { inBuiltInTranslation } from '#shared/lessons/translated.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { BotPlayer } from './bot-player.svelte.ts';
import { CATALOGUE } from './catalogue.ts';
import type { DryRun } from './dry-run.ts';
import type { LessonSource } from './links.ts';

/** Keeps a lesson translated and played by bots, for a page that only shows it. Create it while a component initialises. */
export class PlayedLesson {
  /** As it is played. Null until its translation has arrived, and for an unknown or invalid lesson. */
  file: Lesson | null = $state.raw(null);
  readonly #bots = new BotPlayer();
  #json: string | null = $state(null);

  constructor(lesson: () => LessonSource, language: () => string) {
    $effect(() => {
      const source = lesson();
      let isWanted = true;
      void translated(source, language()).then((file) => {
        if (!isWanted || (file === null && typeof source === 'string')) return;
        this.file = file;
        // An untranslated file is played as it is, so that the bots say what is wrong with an invalid one.
        const isAsGiven = typeof source !== 'string' && file?.source === undefined;
        this.#json = JSON.stringify(isAsGiven ? source : file);
        this.#bots.play(this.#json);
      });
      return () => {
        isWanted = false;
        this.#bots.stop();
      };
    });
    // A page may embed many slides, and each has a worker.
    $effect(() => {
      if (this.result !== null) this.#bots.stop();
    });
  }

  get result(): DryRun | null {
    return this.#bots.playedJson === this.#json ? this.#bots.result : null;
  }
}

async function translated(source: LessonSource, language: string): Promise<Lesson | null> {
  if (typeof source !== 'string') {
    const { success, output } = v.safeParse(Lesson, source);
    return success ? inOwnTranslation(output, language) : null;
  }
  const file = CATALOGUE.find(({ id }) => id === source)?.file;
  // If the translation does not arrive, the lesson is shown in English.
  return file === undefined ? null : inBuiltInTranslation(file, language).catch(() => file);
}
