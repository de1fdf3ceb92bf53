<script lang="ts">
  import { storyKeyIn } from '../../features/story/story-path.ts';
  import { t as common } from '../../text/messages.ts';
  import LoadFailed from '../../ui/LoadFailed.svelte';
  import { router } from '../../ui/router.svelte.ts';
  import LinkedStory from './story/LinkedStory.svelte';
  import StoryPage from './story/StoryPage.svelte';

  /** `/replay/ID` tells a class's story, and with `?tools` analyses one of its recordings. `/replay` opens a file. */
  const { id }: { readonly id: string | null } = $props();

  const LINKED = 'story-link';
  const loadTools = () => import('./Tools.svelte');
  /** Phones up to release 0.5.0 linked to their node's view. */
  const wantsTools = $derived(router.query.has('tools') || router.query.has('node'));

  /** The key of a student's link lives only in this page, so that neither Back nor a reload shows it to the next person. The browser's history still has it. */
  let storyKey = $state(takeStoryKey());

  /** All that a reload knows of the link. */
  const wasLinked = (): boolean => history.state === LINKED;

  function takeStoryKey(): string | null {
    const key = storyKeyIn(location.hash);
    if (key !== null) history.replaceState(LINKED, '', location.pathname + location.search);
    return key;
  }
</script>

<svelte:window
  onhashchange={() => (storyKey = takeStoryKey() ?? storyKey)}
  onpageshow={({ persisted }) => persisted && (storyKey = null)}
/>

{#snippet tools()}
  {#await loadTools()}
    <p>{common('loading')}</p>
  {:then { default: Tools }}
    <Tools {id} />
  {:catch}
    <LoadFailed />
  {/await}
{/snippet}

{#if id === null || wantsTools}
  {@render tools()}
{:else if storyKey !== null}
  {#key storyKey}<LinkedStory {id} {storyKey} />{/key}
{:else}
  <StoryPage recording={id} fallback={tools} wasLinked={wasLinked()} />
{/if}

<style>
  p {
    padding: var(--space-6);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
