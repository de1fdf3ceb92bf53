<script lang="ts">
  import type { Reason } from '#shared/analysis/review/model.ts';
  import { whyParts } from '#client/src/text/reasons/own-text.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';

  /** Why one student's requests fared as they did. `opening` replaces “Why?”. */
  type Props = { readonly reasons?: readonly Reason[] | undefined; readonly opening?: string | undefined };
  const { reasons = [], opening }: Props = $props();
</script>

{#if reasons.length > 0}
  <p><Sentence parts={whyParts(reasons, opening)} /></p>
{/if}
