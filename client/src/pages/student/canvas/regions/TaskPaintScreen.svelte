<script lang="ts">
  import Icon from '#client/src/ui/Icon.svelte';
  import { crown } from '#client/src/ui/icons.ts';
  import PaintScreen from '../PaintScreen.svelte';
  import type { PhaseScreenProps } from '../screen.ts';
  import { t } from './messages.ts';

  /** Painting during a task. In the last one, a leader who has nothing to paint gets a crown to hold up. */
  const props: PhaseScreenProps = $props();

  const task = $derived(props.view.phase === 'paint' ? props.view.regions?.task : null);
  const hasCrown = $derived(task?.id === 'two-leaders' && props.nodeView.work.role === 'leader');
  const idleTask = $derived(hasCrown ? t('crown') : task?.isSettling === true ? t('settling') : undefined);
</script>

{#snippet cover()}
  <div class="centered" data-crown><Icon path={crown} size={40} /></div>
{/snippet}

<PaintScreen {...props} {idleTask} cover={hasCrown ? cover : undefined} />

<style>
  div {
    position: absolute;
    inset: -2px;
    border-radius: 2%;
    background: var(--leader);
    color: var(--on-leader);
  }

  div :global(svg) {
    width: 75%;
    height: 75%;
  }
</style>
