<script lang="ts">
  import type { Snippet } from 'svelte';
  import { locationOf } from '#shared/classroom/recording-id.ts';
  import { t } from '../../../features/story/messages.ts';
  import { t as savingText } from '../../../features/story/saving/messages.ts';
  import { loadForBrowser, StoryLoader } from '../../../features/story/story-loader.svelte.ts';
  import StoryStatus from '../../../features/story/StoryStatus.svelte';
  import Page from '../../../ui/Page.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import StoryPlayer from './StoryPlayer.svelte';

  /** The story of a recording's class. `fallback`: for a recording that has no class, or nothing to tell. */
  type Props = {
    readonly recording: string;
    readonly fallback: Snippet;
    /** The page was opened with a student's link, and has been reloaded since. */
    readonly wasLinked?: boolean;
  };
  const { recording, fallback, wasLinked = false }: Props = $props();

  const { classroom, act } = $derived(locationOf(recording));
  const loader = new StoryLoader(() => classroom, loadForBrowser);
  const { loaded } = $derived(loader);
</script>

{#snippet notice()}
  {#if wasLinked && !loaded?.own}<p class="callout tint-info text-s" role="status">
      {savingText('link.reopen')}
    </p>{/if}
{/snippet}

{#if loader.failure === 'none' || loaded?.story.chapters.length === 0}
  {@render fallback()}
{:else if loaded === null}
  <Page title={t('theClass')}>{@render notice()}<StoryStatus {loader} /></Page>
{:else}
  <StoryPlayer
    {loaded}
    {notice}
    start={router.query.get('step') ?? String(act)}
    request={() => loadForBrowser(classroom)}
  />
{/if}
