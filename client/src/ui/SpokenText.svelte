<script lang="ts">
  import LessonText from './LessonText.svelte';
  import { plainText, SETTLE_MS } from './narration.ts';

  /** Announces sentences as one text whenever they change. It also works in a dialog, which silences the page's regions. */
  const { sentences }: { readonly sentences: Parameters<typeof plainText>[0] } = $props();

  let spoken = $state('');

  const text = $derived(plainText(sentences));

  // Screen readers miss a text that appears together with its live region.
  $effect(() => {
    const next = text;
    const timer = setTimeout(() => (spoken = next), SETTLE_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class="unseen" aria-live="polite" data-testid="live-narration">
  {#key spoken}
    <p><LessonText text={spoken} /></p>
  {/key}
</div>
