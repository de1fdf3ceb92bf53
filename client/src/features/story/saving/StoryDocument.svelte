<script lang="ts">
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { Section } from '../step.ts';
  import StepView from '../StepView.svelte';

  /** Chapters with all their steps, one below the other and at rest, for a file. */
  const { sections }: { readonly sections: readonly Section[] } = $props();
</script>

<div class="story">
  {#each sections as { id, title, textScope, steps } (id)}
    <section data-chapter={id} lang={currentLanguage()}>
      {#each steps as step, index (step.key)}
        <div class="sheet">
          <!-- Inside the first sheet, so that no page ends with a title. -->
          {#if index === 0}
            <h2><LessonText text={title} scope={textScope} /></h2>
          {/if}
          <StepView {step} />
        </div>
      {/each}
    </section>
  {/each}
</div>

<style>
  .story,
  section {
    --picture-size: 20em;
    /* In units of the picture's width, so that a layout that was measured once holds on every screen. */
    --scene-min-height: 105cqw;
    --scene-text: 4cqw;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1.6em;
    max-width: 34rem;
  }
  section {
    margin-top: 1em;
  }
  h2 {
    margin: 0 0 0.8em;
    padding: 0.45em 0.6em;
    border: 0;
    border-radius: var(--radius-m);
    background: var(--ink);
    color: var(--on-ink);
    font-size: var(--type-l);
    overflow-wrap: anywhere;
    print-color-adjust: exact;
  }
  .sheet {
    break-inside: avoid;
  }
</style>
