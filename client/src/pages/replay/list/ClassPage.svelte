<script lang="ts">
  import { onMount } from 'svelte';
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import { problemOf } from '../../../features/sign-in/problem.ts';
  import { storyPath } from '../../../features/story/story-path.ts';
  import { fetchClass } from '../../../net/classes.ts';
  import { ownRoomOf, type OwnRoom } from '../../../net/recordings.ts';
  import { t as common } from '../../../text/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import Page from '../../../ui/Page.svelte';
  import { className, factsText } from './class-text.ts';
  import ClassTabs from './ClassTabs.svelte';
  import { t } from './messages.ts';

  /** One stored class: its rounds and downloads and, in its instructor's browser, its marks and settings. */
  let { id }: { readonly id: string } = $props();

  let summary = $state.raw<ClassSummary | null>(null);
  let room = $state.raw<OwnRoom | null>(null);
  let problem = $state<string | null>(null);
  const title = $derived(summary === null ? common('recordings') : className(summary));

  onMount(() => void load());

  async function load(): Promise<void> {
    problem = null;
    try {
      [summary, room] = await Promise.all([fetchClass(id), ownRoomOf(id)]);
    } catch (error) {
      problem = problemOf(error);
    }
  }
</script>

<Page {title} wide>
  <div class="v-stack contained gap-4">
    <div class="h-stack h-wrap gap-3">
      <div class="about v-stack contained gap-1 break-anywhere">
        <h1><bdi>{title}</bdi></h1>
        {#if summary !== null}<p class="text-soft">{factsText(summary)}</p>{/if}
        {#if summary?.damaged}<p class="text-fail">{t('damaged')}</p>{/if}
      </div>
      {#if summary !== null}<Button tone="primary" href={storyPath(id)}>{t('watchClass')}</Button>{/if}
    </div>
    {#if problem !== null}
      <p role="alert" lang="en">{problem}</p>
      <div><Button onclick={load}>{common('tryAgain')}</Button></div>
    {:else if summary === null}
      <p>{common('loading')}</p>
    {:else}
      <ClassTabs bind:summary bind:room />
    {/if}
  </div>
</Page>

<style>
  .about {
    flex: 1 1 20rem;
  }
  h1 {
    font-size: clamp(var(--text-xl), 6vw, 2.375rem);
  }
</style>
