import { getContext, onDestroy, setContext, untrack, type Snippet } from 'svelte';

/** What Save as image draws: the screen in the wall's layout, without controls. `place` goes into the file's name. */
export type ShownPicture = { readonly picture: Snippet; readonly place: () => string };

/** Null while the screen is loading, or has failed. */
type Offer = () => ShownPicture | null;

const KEY = Symbol('shown picture');

/** The pictures of the player's screens. A screen inside another one covers it, so the latest offer counts. */
class OfferedPictures {
  readonly #offers: Offer[] = [];
  #latest = $state.raw<Offer>();
  readonly shown: ShownPicture | null = $derived(this.#latest?.() ?? null);

  /** Returns a function that withdraws the offer. */
  add(offer: Offer): () => void {
    this.#offers.push(offer);
    this.#latest = offer;
    return () => {
      this.#offers.splice(this.#offers.indexOf(offer), 1);
      this.#latest = this.#offers.at(-1);
    };
  }
}

export function collectPictures(): OfferedPictures {
  return setContext(KEY, new OfferedPictures());
}

/** Call it while a screen initialises. It does nothing in a player that cannot save images. */
export function offerPicture(offer: Offer): void {
  const pictures = getContext<OfferedPictures | undefined>(KEY);
  if (pictures !== undefined) onDestroy(untrack(() => pictures.add(offer)));
}
