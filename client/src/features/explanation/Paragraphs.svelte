<script lang="ts">
  import { splitAtTerms, type TermId } from '#shared/teaching/terms/terms.ts';
  import { withPlainLineEnds } from '#shared/text/line-ends.ts';
  import { markLessonText } from '#client/src/ui/lesson-text.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { narrate } from '#client/src/ui/narration.ts';
  import TermButton from './TermButton.svelte';
  import TermDialog from './TermDialog.svelte';

  /** A lesson's plain text, in which a tap on one of the course's terms opens its definition. */
  type Props = {
    readonly paragraphs: readonly string[];
    /** The reader has met these, so they stand out less. */
    readonly knownTerms?: readonly TermId[];
    /** The author has turned their marks off. */
    readonly unmarkedTerms?: readonly TermId[] | undefined;
    /** Screen readers announce the text when it appears. */
    readonly isNarrated?: boolean;
  };
  const { paragraphs, knownTerms = [], unmarkedTerms, isNarrated = false }: Props = $props();

  let opened = $state<TermId | null>(null);

  /** A line must not end inside "W = 5" or "R + W > N". */
  function withUnbrokenFormulas(text: string): string {
    return text.replace(/\b([A-Z\d]) ([=+>]) /g, '$1\u00a0$2\u00a0');
  }
</script>

<div class="paragraphs" {@attach isNarrated && narrate}>
  {#each splitAtTerms(paragraphs.map(withPlainLineEnds), unmarkedTerms) as parts, i (i)}
    {const paragraph = $derived(paragraphs[i] ?? '')}
    {const isMixed = $derived((markLessonText(paragraph)?.runs.length ?? 1) > 1)}
    <p>
      <LessonText text={paragraph}>
        {#each parts as { text, term }, j (j)}
          {#if term === null && isMixed}
            <LessonText {text} inline />
          {:else if term === null}
            {withUnbrokenFormulas(text)}
          {:else}
            <TermButton {term} {text} isKnown={knownTerms.includes(term)} onopen={() => (opened = term)} />
          {/if}
        {/each}
      </LessonText>
    </p>
  {/each}
</div>
<TermDialog bind:term={opened} />

<style>
  .paragraphs {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.65em;
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
</style>
