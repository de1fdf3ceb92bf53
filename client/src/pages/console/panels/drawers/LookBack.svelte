<script lang="ts">
  import Rewind from './Rewind.svelte';
  import type { ConsoleProps } from '../../frame/activity.ts';

  /** The slider is one of “All controls”, but it stays in view while the wall shows a past moment. */
  const { clusterConsole }: ConsoleProps = $props();

  const { classroom, rewinder } = $derived(clusterConsole);
</script>

{#if classroom.lesson === null && rewinder.at !== null && !classroom.showsControlGroup('time')}
  <Rewind {clusterConsole} />
{/if}
