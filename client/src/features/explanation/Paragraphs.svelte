<script lang="ts">
  import { splitAtTerms, termName, type TermId } from '#shared/teaching/terms/terms.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { markLessonText } from '../../ui/lesson-text.ts';
  import LessonText from '../../ui/LessonText.svelte';
  import { narrate } from '../../ui/narration.ts';
  import { definitionOf } from './definitions.ts';

  /** A lesson's plain text, in which a tap on one of the course's terms opens its definition. */
  type Props = {
    readonly paragraphs: readonly string[];
    /** The reader has met these, so they stand out less. */
    readonly knownTerms?: readonly TermId[];
    /** Screen readers announce the text when it appears. */
    readonly isNarrated?: boolean;
  };
  const { paragraphs, knownTerms = [], isNarrated = false }: Props = $props();

  let opened = $state<TermId | null>(null);

  function openByKey(event: KeyboardEvent, term: TermId): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    opened = term;
  }
</script>

<!-- A real button is a box: it could not wrap, and the comma after it could start a line. -->
<div class="paragraphs" {@attach isNarrated && narrate}>
  {#each splitAtTerms(paragraphs) as parts, i (i)}
    {@const paragraph = paragraphs[i] ?? ''}
    {@const isMixed = (markLessonText(paragraph)?.runs.length ?? 1) > 1}
    <p>
      <LessonText text={paragraph}>
        {#each parts as { text, term }, j (j)}{#if term === null && isMixed}<LessonText
              {text}
              inline
            />{:else if term === null}{text}{:else}<span
              role="button"
              tabindex="0"
              class={{ known: knownTerms.includes(term) }}
              aria-haspopup="dialog"
              data-term={term}
              onclick={() => (opened = term)}
              onkeydown={(event) => openByKey(event, term)}>{text}</span
            >{/if}{/each}
      </LessonText>
    </p>
  {/each}
</div>
<!-- It stays in the page, because only a dialog that closes gives the focus back. -->
<Dialog
  open={opened !== null}
  title={opened === null ? '' : termName(opened)}
  onclose={() => (opened = null)}
>
  {#if opened !== null}<p>{definitionOf(opened)}</p>{/if}
</Dialog>

<style>
  .paragraphs {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.65em;
    line-height: 1.45;
  }
  span {
    /* A finger needs more than the height of a word. */
    padding-block: 0.35rem;
    font-weight: 680;
    text-decoration: underline dotted var(--accent) 0.1em;
    text-underline-offset: 0.2em;
    cursor: help;
  }
  .known {
    font-weight: inherit;
    text-decoration-color: var(--line-strong);
    text-decoration-thickness: 0.07em;
  }
</style>
