<script lang="ts">
  import { widthOf } from '#shared/text/width.ts';
  import { canBeNumbered } from '#client/src/ui/choice-numbers.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check } from '#client/src/ui/icons.ts';
  import { directionOf } from '#client/src/ui/lesson-text.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';

  /** The choices of a question, numbered and coloured as on the wall. */
  type Props = {
    readonly choices: readonly string[];
    readonly mine: number | null;
    readonly isOpen: boolean;
    /** A picture above them leaves little room. */
    readonly isCompact?: boolean;
    readonly onanswer: (choice: number) => void;
  };
  let { choices, mine, isOpen, isCompact = false, onanswer }: Props = $props();

  /** Characters that fit three lines in half of a small phone. */
  const SHORT_MAX = 28;
  /** It would break in the middle there. */
  const LONG_WORD = /\S{11}/;
  const isNumbered = $derived(canBeNumbered(choices));
  const isPaired = $derived(
    isCompact &&
      choices.length > 3 &&
      choices.every((text) => widthOf(text) <= SHORT_MAX && !LONG_WORD.test(text)),
  );
</script>

<ol
  class={['v-stack contained gap-3', { compact: isCompact, paired: isPaired }]}
  dir={directionOf(choices)}
  {@attach guardTapsOnChange(() => `${isOpen} ${choices.join()}`)}
>
  {#each choices as text, index (index)}
    <li>
      <button
        type="button"
        class={['v-stack gap-3 text-strong', { filled: mine === null ? isOpen : index === mine }]}
        aria-pressed={index === mine}
        disabled={!isOpen}
        onclick={() => onanswer(index)}
      >
        <b class={['centered', { blank: !isNumbered }]}>{isNumbered ? index + 1 : ''}</b>
        <span class="text"><LessonText {text} inline /></span>
        {#if index === mine}
          <span class="tick centered"><Icon path={check} size={16} /></span>
        {/if}
      </button>
    </li>
  {/each}
</ol>

<style>
  button {
    position: relative;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    width: 100%;
    min-height: 4rem;
    padding: var(--space-2) var(--space-3);
    border: 2px solid var(--choice);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--ink);
    font-size: var(--text-m);
    line-height: 1.25;
    text-align: start;
  }
  button:disabled {
    cursor: default;
  }
  b {
    width: 2rem;
    height: 2rem;
    border-radius: var(--radius-pill);
    background: var(--choice);
    color: var(--on-choice);
    font-weight: 800;
  }
  .blank {
    scale: 0.35;
  }
  .filled {
    background: var(--choice);
    color: var(--on-choice);
  }
  .filled b {
    background: var(--on-choice);
    color: var(--choice);
  }
  [aria-pressed='true'] {
    box-shadow:
      0 0 0 2px var(--ground),
      0 0 0 5px var(--ink);
  }
  /* On the corner, so that choosing an answer does not rewrap its text. */
  .tick {
    position: absolute;
    top: -0.625rem;
    inset-inline-end: -8px;
    width: 1.625rem;
    height: 1.625rem;
    border-radius: var(--radius-pill);
    background: var(--ink);
    color: var(--on-ink);
  }
  .compact {
    gap: var(--space-2);
  }
  .compact button {
    min-height: 3rem;
    padding-block: var(--space-1);
  }
  .paired {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, max(8.5rem, 40%)), 1fr));
  }
  .paired button {
    height: 100%;
  }
  @media (max-height: 42rem) {
    ol {
      gap: var(--space-2);
    }
    button {
      gap: var(--space-2);
      min-height: 3rem;
      padding: var(--space-1) var(--space-2);
      font-size: var(--text-s);
    }
  }
</style>
