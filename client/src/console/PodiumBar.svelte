<script lang="ts">
  import Button from '../ui/Button.svelte';
  import type { Cues } from './cues.svelte.ts';
  import Refused from './Refused.svelte';
  import { consoleWords } from './words.ts';

  /** After a class with lessons: puts the best predictors' names on the wall, or takes them off. */
  const { cues, isShown }: { readonly cues: Cues; readonly isShown: boolean } = $props();

  const words = consoleWords.podium;
</script>

<section aria-label={words.title}>
  <p role="status">{isShown ? words.shown : words.hidden}</p>
  <Button size="s" onclick={() => cues.podium(!isShown)}>{isShown ? words.hide : words.show}</Button>
  <Refused commands={cues} control="podium" />
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-2) var(--space-4);
    background: var(--accent-tint);
  }
</style>
