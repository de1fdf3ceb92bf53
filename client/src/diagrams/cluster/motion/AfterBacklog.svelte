<script lang="ts" generics="T">
  import { untrack, type Snippet } from 'svelte';

  /** Shows a change only when the next of some slowed-down messages has arrived, such as those that cross after a heal. */
  type Props = {
    readonly value: T;
    /** When they will arrive, the earliest first. Real milliseconds. */
    readonly arrivals: () => readonly number[];
    readonly children: Snippet<[T]>;
  };
  const { value, arrivals, children }: Props = $props();

  let shown = $state.raw(untrack(() => value));

  $effect.pre(() => {
    const latest = value;
    const waitMs = (untrack(arrivals)[0] ?? 0) - performance.now();
    if (waitMs <= 0) {
      shown = latest;
      return;
    }
    const timer = setTimeout(() => (shown = latest), waitMs);
    return () => clearTimeout(timer);
  });
</script>

{@render children(shown)}
