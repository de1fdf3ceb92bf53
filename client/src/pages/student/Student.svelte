<script lang="ts">
  import LoadFailed from '../../ui/LoadFailed.svelte';
  import { loadedMode, loadMode, modeNameOf, type ModeName } from './modes/modes.ts';
  import NodePage from './NodePage.svelte';
  import type { StudentState } from './student-state.svelte.ts';

  /** A seated student's page, in the mode of the class's activity. */
  const { student }: { readonly student: StudentState } = $props();

  const name = $derived(modeNameOf(student));
  const mode = $derived(loadedMode(name));
  let failed = $state<ModeName | null>(null);

  $effect(() => {
    const wanted = name;
    if (mode === null) loadMode(wanted).catch(() => (failed = wanted));
  });
</script>

{#if mode === null && failed === name}
  <LoadFailed />
{:else if mode !== null && 'Page' in mode}
  <mode.Page {student} />
{:else}
  <NodePage {student} {mode} />
{/if}
