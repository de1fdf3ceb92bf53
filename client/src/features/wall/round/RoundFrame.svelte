<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HeadlineText } from '../../round/headline.ts';
  import { shownHeadline } from '../headline/shown-headline.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import { speakLines } from '../state/speak-lines.svelte.ts';
  import WallFrame from './WallFrame.svelte';

  /** A screen of the round under its headline. 1em is 24 px at 1280×720. */
  type Props = WallModeProps & {
    readonly headline: HeadlineText;
    /** The headline's number is still on its way up, so it is not read aloud. */
    readonly isCounting?: boolean;
    /** The headline counts what the class does, so only a new tone or term is read aloud. */
    readonly hasCounts?: boolean;
    readonly children: Snippet;
  };
  const { wall, join, headline, isCounting = false, hasCounts = false, children }: Props = $props();

  const { live } = $derived(wall);

  // The narrator would give the reveal away. A changed count is not worth another announcement.
  const topic = $derived(headline.term ?? (hasCounts ? '' : headline.text));
  speakLines(
    () => live,
    () =>
      isCounting
        ? undefined
        : { turn: `${headline.tone} ${topic}`, text: `${headline.text} ${headline.detail}` },
  );
</script>

<WallFrame {wall} {join} headline={shownHeadline(live, headline)} {children} />
