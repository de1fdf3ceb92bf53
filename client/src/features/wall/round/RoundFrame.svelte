<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { interruptionOf } from '../headline/interruption.ts';
  import { pauseOf } from '../headline/pause.ts';
  import { speakLines } from '../state/speak-lines.svelte.ts';
  import RoundHeader from './RoundHeader.svelte';

  /** A screen of the round under its headline. 1em is 24 px at 1280×720. */
  type Props = ComponentProps<typeof RoundHeader> & {
    /** The headline's number is still on its way up, so it is not read aloud. */
    readonly isCounting?: boolean;
    readonly children: Snippet;
  };
  const { wall, join, headline, isCounting = false, children }: Props = $props();

  const { live } = $derived(wall);
  const shown = $derived.by((): Props['headline'] => {
    const interruption = interruptionOf(live);
    if (interruption !== null) return { text: interruption.word, detail: interruption.text, tone: 'held' };
    const pause = pauseOf(live);
    return pause === null ? headline : { text: headline.text, tone: headline.tone, detail: pause };
  });

  // The narrator would give the reveal away. A changed count is not worth another announcement.
  const topic = $derived(headline.term ?? (wall.classroom.canvas === null ? headline.text : ''));
  speakLines(
    () => live,
    () =>
      isCounting
        ? undefined
        : { turn: `${headline.tone} ${topic}`, text: `${headline.text} ${headline.detail}` },
  );
</script>

<div>
  <RoundHeader {wall} {join} headline={shown} />
  <main>{@render children()}</main>
</div>

<style>
  div {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    font-size: min(3.334vh, 1.875vw);
  }
  main {
    display: grid;
    grid-auto-flow: column;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
    padding: 0.4em;
  }
</style>
