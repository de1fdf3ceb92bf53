<script lang="ts">
  import { REGIONS_ROUND, type LiveRound } from '#shared/lessons/courses.ts';
  import { courseTitle, liveRoundTitle } from '#shared/lessons/titles.ts';
  import { MEETING_PLAN_IDS } from '#shared/plans/built-in-plans.ts';
  import { meetingOfPart } from '#shared/plans/core-course.ts';
  import BoardThumbnail from '#client/src/features/lesson-picker/BoardThumbnail.svelte';
  import LargeClassNote from '#client/src/features/lesson-picker/LargeClassNote.svelte';
  import { soloLink } from '#client/src/features/lesson-picker/links.ts';
  import {
    meetingPlanLink,
    meetingRehearsalLink,
    setHomeworkLink,
  } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import TeachButton from '#client/src/features/lesson-picker/TeachButton.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import { t } from './messages.ts';
  import PlanRows from './PlanRows.svelte';
  import PlanSheet from './PlanSheet.svelte';
  import QuestionList from './QuestionList.svelte';
  import { roundQuestions, roundRows } from './round-rows.ts';

  /** A live round on one page. Learners come here too, so the notes with the answers are folded away. */
  const { round }: { readonly round: LiveRound } = $props();

  const { id, minutes } = $derived(round);
  const meeting = $derived(MEETING_PLAN_IDS.find((planId) => planId === meetingOfPart(id)?.id) ?? null);
  const title = $derived(liveRoundTitle(id));
</script>

<PlanSheet
  eyebrow={t('place', { meeting: courseTitle(meeting ?? 'core-rounds'), minutes })}
  {title}
  goal={t(`goal.${id}`)}
>
  {#snippet actions()}
    <Button href={soloLink(id)}>{pickerText('tryAlone')}</Button>
    <Button href={setHomeworkLink(id)}>{t('setHomework')}</Button>
    {#if meeting !== null}
      <Button href={meetingRehearsalLink(meeting)}>{t('rehearseMeeting')}</Button>
    {/if}
    {#if !isStaticSite}<TeachButton label={pickerText('teach')} lesson={id} {title} />{/if}
  {/snippet}
  <div class="about card">
    <div class="board"><BoardThumbnail board={round.board} /></div>
    <div class="v-stack">
      <p>{t(`about.${id}`)}</p>
      {#if meeting !== null}
        <p><a href={meetingPlanLink(meeting)}>{t('meetingPlan')}</a></p>
      {/if}
    </div>
  </div>
  <details class="card">
    <summary class="text-l text-strong">{t('notes')}</summary>
    <PlanRows rows={roundRows(round)} startMinute={0} />
    <h2 class="text-l">{t('questions')}</h2>
    <QuestionList questions={roundQuestions(round)} />
  </details>
  {#if round === REGIONS_ROUND}<LargeClassNote />{/if}
</PlanSheet>

<style>
  .about {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-4);
  }
  .board {
    flex: 0 0 8rem;
  }
  .board + div {
    flex: 1 1 16rem;
  }
  details[open] summary,
  h2 {
    margin-bottom: var(--space-3);
  }
  h2 {
    margin-top: var(--space-4);
  }
</style>
