<script lang="ts">
  import { onMount } from 'svelte';
  import { currentEngine } from '#shared/engine/engines.ts';
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import { listClasses } from '../../../net/classes.ts';
  import { signInToken } from '../../../net/sign-in.ts';
  import { storyPath } from '../../../features/story/story-path.ts';
  import Button from '../../../ui/Button.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import { classPath, pathOf } from '../../../ui/router.ts';
  import DropFile from '../DropFile.svelte';
  import { handOver } from '../handed.ts';
  import ClassFacts from './ClassFacts.svelte';
  import { PagedList } from './paged-list.svelte.ts';
  import ShowMore from './ShowMore.svelte';
  import SignOut from './SignOut.svelte';
  import { listWords as words } from './words.ts';

  /** Every class that this server has stored, and a place to drop a recording file. */
  const list = new PagedList(listClasses);
  onMount(() => void list.loadMore());

  const isSignedIn = $derived(!list.isLoading && signInToken() !== null);

  function subjectOf({ lessons, system }: ClassSummary): string {
    if (lessons.length > 0) return words.lessons(lessons);
    return currentEngine.systems.find(({ id }) => id === system)?.title ?? system ?? '';
  }

  function onfile(file: File): void {
    handOver(file);
    router.go(pathOf({ name: 'replay', id: null }));
  }
</script>

<div class="row">
  <h1>{words.title}</h1>
  {#if isSignedIn}<SignOut />{/if}
</div>
<DropFile {onfile} />
{#if list.items.length > 0}
  <ul class="v-stack gap-3">
    {#each list.items as summary (summary.id)}
      {@const name = words.className(summary)}
      <li class="card row">
        <div class="about">
          <h2 class="text-l"><bdi>{name}</bdi></h2>
          <p>{subjectOf(summary)}</p>
          <ClassFacts {summary} />
        </div>
        <div class="row">
          {#if summary.recordings === 1}
            <Button href={storyPath(summary.id)}>{words.replay}</Button>
          {/if}
          <Button tone="primary" href={classPath(summary.id)} aria-label={words.detailsOf(name)}>
            {words.details}
          </Button>
        </div>
      </li>
    {/each}
  </ul>
{:else if !list.hasMore}
  <p>{words.none}</p>
{/if}
<ShowMore {list} />

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
  }
  .about {
    flex: 1 1 20rem;
    overflow-wrap: anywhere;
  }
</style>
