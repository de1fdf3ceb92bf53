<script lang="ts">
  import { planTitle } from '#shared/plans/plan-title.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import { formatList } from '#shared/text/lists.ts';
  import type { ClassOverview } from '#shared/wire/class-overview.ts';
  import { setHomeworkLink } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { partTitleInClass } from '#client/src/features/own-classes/part-title.ts';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { t as pageText } from '../messages.ts';
  import ChapterCards from './ChapterCards.svelte';
  import { t } from './messages.ts';
  import SendMeeting from './SendMeeting.svelte';
  import type { ToldMeeting } from './told-meetings.ts';

  /** What one meeting held, and the ways to pass it on to those who missed it. */
  type Props = { readonly classId: string; readonly meeting: ToldMeeting; readonly overview: ClassOverview };
  const { classId, meeting, overview }: Props = $props();

  const id = $props.id();
  const { plan, at, students, sections, skipped, homework } = $derived(meeting);
  const replay = $derived(storyPath(classId, sections[0]?.id));
  const facts = $derived([
    ...(at === null ? [] : [new Date(at).toLocaleDateString(currentLanguage(), { dateStyle: 'full' })]),
    ...(students === 0 ? [] : [t('held.students', { count: students })]),
    ...(skipped.length === 0
      ? []
      : [t('held.skipped', { parts: formatList(skipped.map(partTitleInClass)) })]),
  ]);
  let isSending = $state(false);
</script>

<section class="v-stack contained gap-3" aria-labelledby={id}>
  <div class="h-stack h-wrap gap-3">
    <div class="about">
      <h2 {id} class="text-l break-anywhere">{plan === null ? t('held.other') : planTitle(plan)}</h2>
      <p class="text-s text-soft">{facts.join(' · ')}</p>
    </div>
    <div class="h-wrap">
      <Button size="s" href={replay}>{pageText('watch')}</Button>
      <Button size="s" aria-haspopup="dialog" onclick={() => (isSending = true)}>{t('held.send')}</Button>
      {#if homework !== null}
        <Button size="s" href={setHomeworkLink(homework)}>
          {t('held.homework')}
        </Button>
      {/if}
    </div>
  </div>
  <ChapterCards {classId} {sections} scores={overview.scores} />
</section>
<Dialog title={t('held.send')} bind:open={isSending}>
  <SendMeeting {classId} {meeting} {replay} isReplayPublic={overview.isReplayPublic} />
</Dialog>

<style>
  section {
    margin-top: var(--space-2);
  }
  .about {
    flex: 1 1 18rem;
  }
</style>
