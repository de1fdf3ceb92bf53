<script lang="ts">
  import type { Snippet } from 'svelte';
  import { locationOf } from '../../../../../shared/classroom/recording-id.ts';
  import { t } from '../../../features/story/messages.ts';
  import { loadForBrowser, StoryLoader } from '../../../features/story/story-loader.svelte.ts';
  import StoryStatus from '../../../features/story/StoryStatus.svelte';
  import Page from '../../../ui/Page.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import StoryPlayer from './StoryPlayer.svelte';

  /** The story of a recording's class. `fallback`: for a recording that has no class, or nothing to tell. */
  const { recording, fallback }: { readonly recording: string; readonly fallback: Snippet } = $props();

  const { classroom, act } = $derived(locationOf(recording));
  const loader = new StoryLoader(() => classroom, loadForBrowser);
  const { loaded } = $derived(loader);
</script>

{#if loader.failure === 'none' || loaded?.story.chapters.length === 0}
  {@render fallback()}
{:else if loaded === null}
  <Page title={t('theClass')}><StoryStatus {loader} /></Page>
{:else}
  <StoryPlayer
    {loaded}
    start={router.query.get('step') ?? String(act)}
    request={() => loadForBrowser(classroom)}
  />
{/if}
