<script lang="ts">
  import Page from '../../../ui/Page.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import { pathOf } from '../../../ui/router.ts';
  import ClassList from './ClassList.svelte';
  import ClassPage from './ClassPage.svelte';
  import { listWords as words } from './words.ts';

  /** `/recordings` lists the stored classes, and `/recordings?class=ID` shows one. */
  const classInAddress = (): string | null => new URLSearchParams(location.search).get('class');
  let shown = $state(classInAddress());

  function ondeleted(): void {
    router.go(pathOf({ name: 'home' }), 'replace');
  }
</script>

<!-- The router follows only the path. It handles a click on a link before the window does. -->
<svelte:window onpopstate={() => (shown = classInAddress())} onclick={() => (shown = classInAddress())} />

<Page title={words.title} wide>
  <div class="sections v-stack contained gap-4">
    {#if shown === null}
      <ClassList />
    {:else}
      {#key shown}<ClassPage id={shown} {ondeleted} />{/key}
    {/if}
  </div>
</Page>
