<script lang="ts">
  import { skippedParts } from '#shared/plans/continuation.ts';
  import type { ClassOverview } from '#shared/wire/class-overview.ts';
  import type { ClassProgress } from '#shared/wire/class-progress.ts';
  import { sectionsOf } from '#client/src/features/story/sections.ts';
  import type { StoryLoader } from '#client/src/features/story/story-loader.svelte.ts';
  import StoryStatus from '#client/src/features/story/StoryStatus.svelte';
  import { fetchOverview } from '#client/src/net/overview.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t as pageText } from '../messages.ts';
  import ChapterCards from './ChapterCards.svelte';
  import MeetingHeld from './MeetingHeld.svelte';
  import { toldMeetings } from './told-meetings.ts';
  import { t } from './messages.ts';
  import MissedQuestions from './MissedQuestions.svelte';
  import NextMeeting from './NextMeeting.svelte';

  /**
   * What a class has played. Its teacher, who has `room`, also gets what it got wrong, what comes next, and each
   * meeting by itself.
   */
  type Props = {
    readonly classId: string;
    readonly loader: StoryLoader;
    readonly room: OwnRoom | null;
    readonly progress: ClassProgress | null;
  };
  const { classId, loader, room, progress }: Props = $props();

  const { loaded } = $derived(loader);
  const sections = $derived(loaded === null ? [] : sectionsOf(loaded));
  const skipped = $derived(progress === null ? [] : skippedParts(progress));

  function load(): Promise<ClassOverview> | null {
    return room && fetchOverview(room.code, room.secret);
  }
  let request = $derived(load());
</script>

{#snippet played(overview: ClassOverview | null)}
  {#if loaded === null && loader.failure !== 'none'}
    <div><StoryStatus {loader} /></div>
  {:else if loaded === null || sections.length === 0}
    <p class="text-soft">{pageText('rounds.none')}</p>
  {:else if overview === null}
    <ChapterCards {classId} {sections} scores={null} />
  {:else}
    {#each toldMeetings(overview.meetings, sections, skipped) as meeting (meeting.index)}
      <MeetingHeld {classId} {meeting} {overview} />
    {/each}
  {/if}
{/snippet}

{#await request}
  <p>{common('loading')}</p>
{:then overview}
  {#if room !== null && overview !== null}
    <div class="cards">
      <MissedQuestions
        {classId}
        code={progress?.isOver === false ? room.code : null}
        results={overview}
        {sections}
      />
      {#if progress !== null && !progress.isOver}<NextMeeting code={room.code} {progress} />{/if}
    </div>
  {/if}
  {@render played(overview)}
{:catch}
  <p class="h-stack h-wrap gap-3" role="alert">
    {t('failed')}
    <Button onclick={() => (request = load())}>{common('tryAgain')}</Button>
  </p>
  {@render played(null)}
{/await}

<style>
  .cards {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-4);
  }
  .cards > :global(:first-child) {
    flex: 5 1 30rem;
    min-width: 0;
  }
  .cards > :global(:nth-child(2)) {
    flex: 3 1 19rem;
    min-width: 0;
  }
</style>
