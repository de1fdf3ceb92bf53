<script lang="ts">
  import type { StudentQuestion } from '#client/src/features/teaching-notes/model.ts';

  /** What students usually ask, with the answers. */
  const { questions }: { readonly questions: readonly StudentQuestion[] } = $props();
</script>

<dl>
  {#each questions as { question, answer } (question)}
    <div>
      <dt class="text-strong">{question}</dt>
      <dd class="text-soft">{answer}</dd>
    </div>
  {/each}
</dl>

<style>
  div {
    break-inside: avoid;
  }
  dd {
    margin: 0 0 var(--space-2);
  }
</style>
