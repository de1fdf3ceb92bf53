<script lang="ts">
  import { onMount } from 'svelte';
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import type { ClassProgress } from '#shared/wire/class-progress.ts';
  import { LIVE_ROUNDS } from '#shared/lessons/courses.ts';
  import { teachFragment } from '#client/src/features/lesson-picker/links.ts';
  import ContinueButton from '#client/src/features/own-classes/ContinueButton.svelte';
  import { t as ownText } from '#client/src/features/own-classes/messages.ts';
  import { skillsTaught } from '#client/src/features/practice/course-skills.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import { fetchClass } from '#client/src/net/classes.ts';
  import { fetchProgress } from '#client/src/net/progress.ts';
  import { ownRoomOf, type OwnRoom } from '#client/src/net/recordings.ts';
  import { HttpError } from '#client/src/net/reply.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { classPath, examPath, pathOf } from '#client/src/ui/router.ts';
  import { isSolo, isStaticSite } from '#client/src/ui/site.ts';
  import { className, factsText, ownFactsText } from './class-text.ts';
  import ClassTabs from './ClassTabs.svelte';
  import { t } from './messages.ts';

  /** One stored class: its rounds and downloads and, in its instructor's browser, its results, marks and settings. */
  let { id }: { readonly id: string } = $props();

  let summary = $state.raw<ClassSummary | null>(null);
  let room = $state.raw<OwnRoom | null>(null);
  let progress = $state.raw<ClassProgress | null>(null);
  let problem = $state<string | null>(null);
  let isGone = $state(false);
  const title = $derived(summary === null ? common('classes') : className(summary));
  const canContinue = $derived(progress !== null && !progress.isOver);

  onMount(() => void load());

  async function load(): Promise<void> {
    problem = null;
    try {
      const [found, own] = await Promise.all([fetchClass(id), ownRoomOf(id)]);
      await takeRoom(own);
      summary = found;
    } catch (error) {
      isGone = error instanceof HttpError && error.code === 'not-found';
      problem = problemOf(error);
    }
  }

  /** Marks and downloads must stay within reach even if the class's progress cannot be read. */
  async function takeRoom(own: OwnRoom | null): Promise<void> {
    room = own;
    progress = own === null || isSolo ? null : await fetchProgress(own.code, own.secret).catch(() => null);
  }
</script>

<Page {title} wide>
  <div class="v-stack contained gap-4">
    <div class="h-stack h-wrap gap-3">
      <div class="about v-stack contained gap-1 break-anywhere">
        <div class="name">
          <h1><bdi>{title}</bdi></h1>
          {#if summary !== null && room !== null}
            <a class="text-s text-strong" href={classPath(id, 'settings')}>
              {t(summary.name === null ? 'giveName' : 'rename')}
            </a>
          {/if}
        </div>
        {#if summary !== null}
          <p class="text-soft">
            {room === null ? factsText(summary) : ownFactsText(summary, room.code, progress?.isOver === true)}
          </p>
        {/if}
        {#if summary?.damaged}<p class="text-fail">{t('damaged')}</p>{/if}
      </div>
      {#if summary !== null}
        {#if room !== null && !isSolo}
          <Button href={examPath(progress === null ? [] : skillsTaught(progress))}>
            {common('makeExam')}
          </Button>
        {/if}
        <Button tone={canContinue ? 'plain' : 'primary'} href={storyPath(id)}>{t('watchClass')}</Button>
        {#if room !== null && progress !== null && canContinue}
          <ContinueButton code={room.code} {progress} />
        {/if}
      {/if}
    </div>
    {#if isGone}
      <p role="alert">{ownText('gone')}</p>
      {#if !isStaticSite}
        <div>
          <Button tone="primary" href={pathOf({ name: 'home' }) + teachFragment(LIVE_ROUNDS[0])}>
            {ownText('choose.new')}
          </Button>
        </div>
      {/if}
    {:else if problem !== null}
      <p role="alert" lang="en">{problem}</p>
      <div><Button onclick={load}>{common('tryAgain')}</Button></div>
    {:else if summary === null}
      <p>{common('loading')}</p>
    {:else}
      <ClassTabs bind:summary {room} {progress} onrecovered={(own) => void takeRoom(own)} />
    {/if}
  </div>
</Page>

<style>
  .about {
    flex: 1 1 20rem;
  }
  .name {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--space-3);
  }
  .name a {
    padding-block: var(--space-1);
  }
  h1 {
    min-width: 0;
    font-size: clamp(var(--text-xl), 6vw, 2.375rem);
  }
</style>
