<script lang="ts">
  import { untrack } from 'svelte';
  import type { AssignedLesson } from './homework/assignment.ts';
  import { HomeworkProgress } from './homework/progress.svelte.ts';
  import { courseHomeworkLink, type LessonSource } from '../../features/lesson-picker/links.ts';
  import { common } from '../../text/common.ts';
  import ClassPage from './ClassPage.svelte';
  import Problem from './Problem.svelte';
  import { parseAddress, type SoloAddress } from './address.ts';
  import { HOMEWORK_KEYS, homeworkClass, lessonKey } from './class-specs.ts';
  import { deleteClasses } from './storage/class-database.ts';
  import type { HomeworkHooks } from './homework-hooks.ts';
  import { soloWords as t } from './words.ts';

  /** A lesson or a course that a student plays at their own pace, and the page from which they hand it in. */
  type Props = { readonly address: Extract<SoloAddress, { kind: 'course' | 'homework' }> };
  const props: Props = $props();
  const address = untrack(() => props.address);

  const progress = new HomeworkProgress();
  let playing = $state.raw<LessonSource | null>(address.lesson);

  async function loadOverview() {
    const [{ default: Overview }, { courseAssignment, lessonAssignment }] = await Promise.all([
      import('./homework/Overview.svelte'),
      import('./homework/assignment.ts'),
    ]);
    const assignment =
      address.kind === 'course'
        ? courseAssignment(address.course)
        : lessonAssignment(lessonKey(address.lesson), address.lesson);
    return { Overview, assignment };
  }

  /** A course keeps its current lesson in the address, so that a reload returns to it. */
  function play(lesson: AssignedLesson | null): void {
    playing = lesson?.source ?? null;
    if (address.kind !== 'course') return;
    const { hash } = new URL(courseHomeworkLink(address.course, lesson?.key), location.href);
    history.pushState(null, '', location.pathname + location.search + hash);
  }

  function hooksFor(key: string): HomeworkHooks {
    return {
      onresult: (result) => progress.record(key, result),
      onleave: () => play(null),
      isUnstored: () => progress.isUnstored,
    };
  }

  async function clear(): Promise<void> {
    // Where storage is blocked there is nothing to delete.
    await deleteClasses(HOMEWORK_KEYS).catch(() => undefined);
    progress.clear();
  }

  function onpopstate(): void {
    const now = address.kind === 'course' ? parseAddress(location) : null;
    if (now?.kind === 'course') playing = now.lesson;
  }
</script>

<svelte:window
  {onpopstate}
  onstorage={({ key, newValue }) => progress.follow(key, newValue)}
  onbeforeunload={(event) => progress.isAtRisk && event.preventDefault()}
/>

{#if playing !== null}
  {@const key = lessonKey(playing)}
  {#key key}
    <ClassPage spec={homeworkClass(playing)} homework={hooksFor(key)} />
  {/key}
{:else}
  {#await loadOverview() then { Overview, assignment }}
    <Overview {assignment} {progress} onplay={play} onclear={clear} />
  {:catch}
    <Problem title={t.problem.failed} text={common.loadFailed} />
  {/await}
{/if}
