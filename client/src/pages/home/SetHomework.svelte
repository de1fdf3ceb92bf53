<script lang="ts">
  import { CLASS_COURSE_IDS, COURSES, findLiveRound, LIVE_ROUNDS } from '#shared/lessons/courses.ts';
  import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
  import { courseTitle, liveRoundTitle } from '#shared/lessons/titles.ts';
  import HomeworkLink from '../../features/lesson-picker/HomeworkLink.svelte';
  import { courseHomeworkLink, homeworkLink } from '../../features/lesson-picker/links.ts';
  import { t as pickerText } from '../../features/lesson-picker/messages.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { t } from './messages.ts';

  /** Offers one class of the core course, all three, or one live round, each with the time that it takes. */
  const courses = [...CLASS_COURSE_IDS, 'core-rounds'] as const;
  let isOpen = $state(false);
  let link = $state(courseHomeworkLink(courses[0]));

  function optionText(title: string, parts: readonly string[]): string {
    const minutes = parts.reduce((sum, id) => sum + minutesOf(id), 0);
    return t('homework.option', { title, parts: parts.length, minutes });
  }

  function minutesOf(part: string): number {
    return findLiveRound(part)?.minutesAlone ?? LESSON_SUMMARIES.find(({ id }) => id === part)?.minutes ?? 0;
  }
</script>

<Button aria-haspopup="dialog" onclick={() => (isOpen = true)}>{t('homework.title')}</Button>

<Dialog title={t('homework.title')} bind:open={isOpen}>
  <p class="text-s text-soft">{t('homework.text')}</p>
  <select
    aria-label={t('homework.choice')}
    value={link}
    onchange={({ currentTarget }) => (link = currentTarget.value)}
  >
    <optgroup label={t('homework.course')}>
      {#each courses as id (id)}
        <option value={courseHomeworkLink(id)}>{optionText(courseTitle(id), COURSES[id])}</option>
      {/each}
    </optgroup>
    <optgroup label={t('homework.round')}>
      {#each LIVE_ROUNDS as { id } (id)}
        <option value={homeworkLink(id)}>{optionText(liveRoundTitle(id), [id])}</option>
      {/each}
    </optgroup>
  </select>
  <HomeworkLink label={pickerText('share.lesson')} {link} />
</Dialog>

<style>
  select {
    width: 0;
    min-width: 100%;
    min-height: var(--target);
  }
</style>
