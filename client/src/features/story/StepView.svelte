<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { hasText, type StoryStep } from './step.ts';
  import StepFigure from './StepFigure.svelte';
  import StepText from './StepText.svelte';

  /** One step of a story at rest, for a file. Its parent sets `--picture-size`, `--scene-text`, and `--scene-height` or `--scene-min-height`. */
  const { step }: { readonly step: StoryStep } = $props();

  const { figure } = $derived(step);
</script>

<div class={['step', figure?.kind]}>
  {#if step.label !== undefined}
    <p class="label">
      <LessonText text={step.label} scope={step.textScope} />
    </p>
  {/if}
  <h3 class={['heading', step.tone]}><LessonText text={step.heading} scope={step.textScope} /></h3>
  {#if figure !== undefined}
    <div class="figure"><StepFigure {figure} isStill isWide={false} /></div>
  {/if}
  {#if hasText(step)}<StepText {step} />{/if}
</div>

<style>
  .step {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    align-content: start;
  }
  .label {
    margin-bottom: -0.6em;
    color: var(--ink-soft);
    font-size: var(--type-xs);
    font-weight: 700;
  }
  .heading {
    margin: 0;
    font-size: var(--type-l);
    overflow-wrap: anywhere;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
</style>
