<script lang="ts">
  import type { MessagePart } from '#shared/text/message-types.ts';
  import Sentence from '../../ui/Sentence.svelte';
  import type { Lang } from './step.ts';

  /** A translated sentence around a text that may be in another language. `sentence` formats it with that text. */
  type Props = {
    readonly text: string;
    readonly lang: Lang;
    readonly sentence: (text: string) => readonly MessagePart[];
  };
  const { text, lang, sentence }: Props = $props();

  const PLACEHOLDER = '\uFFFC';
</script>

{#each sentence(PLACEHOLDER) as part, i (i)}
  {#each part.text.split(PLACEHOLDER) as piece, j (j)}
    {#if j > 0}<bdi {lang}>{text}</bdi>{/if}<Sentence parts={[{ ...part, text: piece }]} />
  {/each}
{/each}
