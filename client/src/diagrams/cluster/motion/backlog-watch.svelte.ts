import { getContext, setContext, untrack } from 'svelte';

/** Lets a headline wait for the picture, in which the messages that a heal has released cross in slow motion. */
export class BacklogWatch {
  /** When the last message that is drawn will have arrived. Real milliseconds. */
  endsAt = (): number => 0;
  #isDrawn = $state(false);

  /** `hasArrived`: whether the simulation has delivered the backlog. */
  constructor(hasArrived: () => boolean) {
    const isDelivered = $derived(hasArrived());
    $effect.pre(() => {
      const waitMs = isDelivered ? untrack(this.endsAt) - performance.now() : 0;
      this.#isDrawn = waitMs > 0;
      if (waitMs <= 0) return;
      const timer = setTimeout(() => (this.#isDrawn = false), waitMs);
      return () => clearTimeout(timer);
    });
  }

  /** The backlog has arrived, but the picture still shows it on its way. */
  get isDrawn(): boolean {
    return this.#isDrawn;
  }
}

const KEY = Symbol('backlog watch');

/** Watches the cluster below the calling component. */
export function watchBacklog(hasArrived: () => boolean): BacklogWatch {
  return setContext(KEY, new BacklogWatch(hasArrived));
}

/** For the component that draws the backlog. */
export function reportBacklog(endsAt: () => number): void {
  const watch = getContext<BacklogWatch | undefined>(KEY);
  if (watch !== undefined) watch.endsAt = endsAt;
}
