import { SvelteMap } from 'svelte/reactivity';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { mapTexts } from '#shared/teaching/translation/lines.ts';
import type { PlayedSlide } from '#client/src/features/lesson-picker/dry-run.ts';
import type { WordField } from './word-field.ts';

type Snapshot = { readonly facts: string; readonly texts: Readonly<Record<string, string>> };

/** What each slide said when its facts last changed, so that the editor can tell which words were rewritten since. */
export class EarlierWords {
  readonly #bySlide = new SvelteMap<string, Snapshot>();

  /** Call it with every run of the bots. */
  update({ words }: Lesson, slides: readonly PlayedSlide[]): void {
    const texts: Record<string, string> = {};
    mapTexts(words, (text, place) => (texts[place] = text), 'words');
    for (const slide of slides) {
      const [key, facts] = [
        slideId(slide.spec),
        // The right answer has no words to highlight, and is marked after the experiment has changed.
        JSON.stringify(
          slide.facts.flatMap(({ kind, id, value }) => (kind === 'answer' ? [] : [[id, value]])),
        ),
      ];
      if (this.#bySlide.get(key)?.facts !== facts) this.#bySlide.set(key, { facts, texts });
    }
  }

  /** A field's text when the slide's facts last changed. Undefined if it had none, or if another slide asks about it. */
  textOf(slide: string, { place, group }: WordField): string | undefined {
    return group === 'shared' ? undefined : this.#bySlide.get(slide)?.texts[place];
  }
}
