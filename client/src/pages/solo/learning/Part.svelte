<script lang="ts">
  import { untrack } from 'svelte';
  import { courseLink, type LessonSource } from '#client/src/features/lesson-picker/links.ts';
  import type { StoredSeat } from '#client/src/net/seat-tokens.ts';
  import ClassPage from '../ClassPage.svelte';
  import { t as soloText } from '../messages.ts';
  import Problem from '../Problem.svelte';
  import { learnersClass } from './course-parts.ts';
  import HomeworkReminder from './HomeworkReminder.svelte';
  import type { LearningHooks } from './learning-hooks.ts';
  import { loadCoursePages } from './load-course-pages.ts';
  import { t } from './messages.ts';
  import { withinPage } from './within-page.ts';

  /** A lesson or a live round outside homework, from the warning that it does not count there to its closing page. */
  const props: { readonly lesson: LessonSource } = $props();
  const lesson = untrack(() => props.lesson);

  const PREFETCH_DELAY_MS = 1000;

  const id = typeof lesson === 'string' ? lesson : null;
  const spec = untrack(() => learnersClass(lesson));
  let finishedSeat = $state.raw<StoredSeat | null>(null);

  /** A learner who loses the connection must still reach the closing page, but it need not delay the first screen. */
  function prefetchClosingPage(): void {
    setTimeout(() => void loadCoursePages().catch(() => undefined), PREFETCH_DELAY_MS);
  }

  const back = $derived({ href: withinPage(courseLink()), label: t('course') });
  const learning: LearningHooks = $derived({
    back,
    onstart: prefetchClosingPage,
    isCovered: () => finishedSeat !== null,
    onfinish: (seat) => (finishedSeat = seat),
  });
</script>

<HomeworkReminder part={id} {back}>
  <div hidden={finishedSeat !== null}><ClassPage {spec} {learning} /></div>
  {#if finishedSeat !== null}
    {#await loadCoursePages() then { PartEnd }}
      <PartEnd {lesson} seat={finishedSeat} {back} onreturn={() => (finishedSeat = null)} />
    {:catch}
      <Problem title={soloText('problem.failed')} />
    {/await}
  {/if}
</HomeworkReminder>

<style>
  /* The class keeps its size, and so its layout, for a learner who goes back to it. */
  [hidden] {
    position: fixed;
    inset: 0;
    display: block !important;
    visibility: hidden;
  }
</style>
