<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import { widthOf } from '#shared/text/width.ts';
  import { inkOn } from '#client/src/ui/ink.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import SceneIcon from '../../stage/parts/SceneIcon.svelte';
  import type { Stretch } from './single-copy.ts';

  /** What a single copy holds over time. Positions run from 0 to 1. */
  type Props = {
    readonly stretches: readonly Stretch[];
    readonly colours: ReadonlyMap<string, string>;
    /** Where a read got something else. */
    readonly crosses?: readonly number[];
  };
  const { stretches, colours, crosses = [] }: Props = $props();

  /** A word with more letters may be broken. */
  const WORD_LETTERS_MAX = 8;

  const lettersNeededBy = (text: string): number =>
    Math.min(WORD_LETTERS_MAX, Math.max(...text.split(' ').map(widthOf)));
</script>

<div class="strip">
  {#each stretches as { value, from, until }, i (i)}
    {const colour = $derived(colours.get(value.text))}
    {const textEnd = $derived(Math.min(until, ...crosses.filter((at) => at > from)))}
    <b
      style:margin-left="{100 * from}%"
      style:width="{100 * (until - from)}%"
      style:padding-right={textEnd < until ? `calc(${100 * (until - textEnd)}% + 0.75em)` : null}
      style:--letters={lettersNeededBy(shownText(value))}
      style:background={colour}
      style:color={colour && inkOn(colour)}
    >
      <span><LessonText text={shownText(value)} inline /></span>
    </b>
  {/each}
  {#each crosses as at, i (i)}
    <i style:left="{100 * at}%"><SceneIcon name="refused" /></i>
  {/each}
</div>

<style>
  .strip {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
    min-height: 1.7em;
    background: var(--line);
  }
  b {
    display: flex;
    grid-area: 1 / 1;
    align-items: center;
    box-shadow: -0.08em 0 var(--surface);
    container-type: inline-size;
  }
  /* A stretch that is too short for its word shows only its colour: the size then falls to zero. */
  span {
    min-width: 0;
    padding: 0.15em 0 0.15em 0.4em;
    font-size: clamp(0px, (100cqw - 0.4em - var(--letters) * 0.6em) * 1000, 1em);
    overflow-wrap: anywhere;
  }
  i {
    position: absolute;
    top: 50%;
    display: grid;
    place-items: center;
    width: 1.45em;
    height: 1.45em;
    border: 0.12em solid var(--surface);
    border-radius: 50%;
    background: var(--fail);
    color: var(--on-ink);
    translate: -50% -50%;
  }
  i :global(svg) {
    margin: 0;
  }
</style>
