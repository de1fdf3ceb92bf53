<script lang="ts">
  import ClusterForm from './ClusterForm.svelte';
  import Findings from './Findings.svelte';
  import QuestionForm from './QuestionForm.svelte';
  import RunsForm from './RunsForm.svelte';
  import StepsForm from './StepsForm.svelte';

  /** What happens in a lesson and what counts as right, beside what the bots make of it. */
</script>

<div class="experiment">
  <div class="findings"><Findings /></div>
  <div class="v-stack contained gap-4">
    <ClusterForm />
    <StepsForm />
    <QuestionForm />
    <RunsForm />
  </div>
</div>

<style>
  .experiment {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--space-4);
    max-width: 84rem;
    margin-inline: auto;
    padding: var(--space-4);
  }
  @media (min-width: 60rem) {
    .experiment {
      grid-template-columns: minmax(0, 1fr) 26rem;
    }
    .findings {
      position: sticky;
      top: var(--space-4);
      order: 1;
      /* The answers must stay within reach above the status bar, however many there are. */
      max-height: calc(100dvh - 9rem);
      overflow-y: auto;
    }
  }
</style>
