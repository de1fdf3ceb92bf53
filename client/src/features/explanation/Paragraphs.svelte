<script lang="ts">
  import { splitAtTerms, termName, type TermId } from '#shared/teaching/terms/terms.ts';
  import { lessonLanguage } from '#shared/text/catalogue.ts';
  import Dialog from '../../ui/Dialog.svelte';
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
</script>

<div class="paragraphs" {@attach isNarrated && narrate}>
  {#each splitAtTerms(paragraphs) as parts, i (i)}
    <p dir="auto" lang={lessonLanguage()}>
      {#each parts as { text, term }, j (j)}{#if term === null}{text}{:else}<button
            type="button"
            class={{ known: knownTerms.includes(term) }}
            aria-haspopup="dialog"
            data-term={term}
            onclick={() => (opened = term)}>{text}</button
          >{/if}{/each}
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
  button {
    position: relative;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font-weight: 680;
    line-height: inherit;
    text-align: inherit;
    text-decoration: underline dotted var(--accent) 0.1em;
    text-underline-offset: 0.2em;
    cursor: help;
  }
  /* A finger needs more than the height of a word. */
  button::after {
    content: '';
    position: absolute;
    inset: -0.4rem -0.2rem;
  }
  .known {
    font-weight: inherit;
    text-decoration-color: var(--line-strong);
    text-decoration-thickness: 0.07em;
  }
</style>
