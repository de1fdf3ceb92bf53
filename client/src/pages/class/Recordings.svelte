<script lang="ts">
  import { router } from '#client/src/ui/router.svelte.ts';
  import ClassList from './ClassList.svelte';
  import ClassPage from './ClassPage.svelte';

  /** `/recordings` lists the stored classes, and `/recordings?class=ID` shows one. */
  const id = $derived(router.query.get('class'));
</script>

{#if id === null}
  <ClassList />
{:else}
  {#key id}<ClassPage {id} />{/key}
{/if}
