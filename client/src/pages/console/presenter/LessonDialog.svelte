<script lang="ts">
  import { CANVAS_SETUPS } from '../../../../../shared/canvas/setups.ts';
  import LessonPicker from '../../../features/lesson-picker/LessonPicker.svelte';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import Refused from '../shell/Refused.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { NEXT_LESSON } from '../state/course-progress.svelte.ts';
  import { t } from './messages.ts';

  /** Starts a lesson, whatever state the class is in. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { course } = $derived(classroom);
  const isOpen = $derived(classroom.overlay === 'lessons');
  const currentLesson = $derived(classroom.slide?.lesson.id ?? null);
  /** A ready set-up offers the next lesson after its comparison. */
  const offersLesson = $derived(isOpen || (classroom.setup !== null && classroom.phase === 'compare'));

  $effect(() => {
    if (offersLesson) void course.refresh(currentLesson);
  });

  async function start(lesson: string | object): Promise<void> {
    await course.give(lesson);
    classroom.showLesson();
  }

  async function startLiveClass(): Promise<string | null> {
    if (!(await classroom.startSetup(CANVAS_SETUPS[0]))) return classroom.cues.refusal('act');
    classroom.setOverlay('lessons', false);
    return null;
  }
</script>

<Dialog
  wide
  title={classroom.slide === null ? t('menu.give') : t('menu.another')}
  bind:open={() => isOpen, (open: boolean) => classroom.setOverlay('lessons', open)}
>
  <p>{t('anotherText')}</p>
  {#if course.next !== null}
    <Button tone="primary" onclick={() => void classroom.startNextLesson()}>
      {t('nextLesson', { title: course.next.title })}
    </Button>
    <Refused commands={course} control={NEXT_LESSON} />
  {/if}
  <div lang="en" style:display="contents">
    <LessonPicker
      given={course.given}
      {startLiveClass}
      confirm={() => classroom.lessonControls.confirmDiscard('another')}
      {start}
    />
  </div>
</Dialog>
