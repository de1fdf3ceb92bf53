<script lang="ts">
  import type { GoalProgress } from '#shared/teaching/slide.ts';
  import GoalBar from '#client/src/features/slides/GoalBar.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import Dock from '../../../student/frame/Dock.svelte';
  import { nameOf, type Playthrough } from '../playthrough.svelte.ts';
  import { t } from '../messages.ts';

  /** Free requests towards a lesson's goal, from whichever node the player picks. */
  const { play, goal }: { readonly play: Playthrough; readonly goal: GoalProgress } = $props();

  const { seat, canOperate } = $derived(play.chosen);
  const seats = $derived(play.seats.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b))));
</script>

<div class="v-stack contained">
  <GoalBar {goal} showsText />
  <div class="nodes h-stack h-wrap gap-1" role="group" aria-label={t('sendFrom')}>
    <span aria-hidden="true">{t('sendFrom')}</span>
    {#each seats as student (student)}
      {const isChosen = $derived(student === play.chosen)}
      <Button
        size="s"
        tone={isChosen ? 'primary' : 'plain'}
        aria-pressed={isChosen}
        onclick={() => (play.chosen = student)}
      >
        {nameOf(student)}
      </Button>
    {/each}
  </div>
  {#if seat.nodeView !== null}
    {#key seat}<Dock {seat} nodeView={seat.nodeView} enabled={canOperate} />{/key}
  {/if}
</div>
