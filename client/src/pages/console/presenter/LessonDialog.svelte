<script lang="ts">
  import { READY_SETUPS } from '../../../../../shared/classroom/ready-setups.ts';
  import LessonPicker from '../../../features/lesson-picker/LessonPicker.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** Starts a lesson, whatever state the class is in. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { course } = $derived(classroom);
  const isOpen = $derived(classroom.overlay === 'lessons');
  /** The live class offers the next lesson after its comparison. */
  const offersLesson = $derived(isOpen || classroom.canvas?.phase === 'compare');

  $effect(() => {
    if (offersLesson) void course.refresh();
  });

  async function start(lesson: string | object): Promise<void> {
    await course.give(lesson);
    classroom.showLesson();
  }

  async function startLiveClass(): Promise<string | null> {
    if (!(await classroom.startSetup(READY_SETUPS[0]))) return classroom.cues.refusal('act');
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
  <LessonPicker
    given={course.given}
    next={course.next?.id ?? null}
    {startLiveClass}
    confirm={() => classroom.lessonControls.confirmDiscard('another')}
    {start}
  />
</Dialog>
