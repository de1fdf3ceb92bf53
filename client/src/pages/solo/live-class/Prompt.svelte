<script lang="ts">
  import { splitAtTerms, type TermId } from '#shared/teaching/terms/terms.ts';
  import type { MessagePart } from '#shared/text/message-types.ts';
  import TermButton from '#client/src/features/explanation/TermButton.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';

  /** A prompt with its bold parts, in which the course's terms can be tapped. */
  type Props = { readonly parts: readonly MessagePart[]; readonly onterm: (term: TermId) => void };
  const { parts, onterm }: Props = $props();

  const pieces = $derived(splitAtTerms(parts.map(({ text }) => text)));
</script>

{#each parts as { isBold, isName }, i (i)}
  <svelte:element this={isBold ? 'strong' : 'span'}>
    {#each pieces[i] ?? [] as { text, term }, j (j)}
      {#if term === null}
        <Sentence parts={[{ text, isName, isBold: false }]} />
      {:else}
        <TermButton {term} {text} isKnown onopen={() => onterm(term)} />
      {/if}
    {/each}
  </svelte:element>
{/each}
