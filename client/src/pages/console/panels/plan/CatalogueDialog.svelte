<script lang="ts">
  import type { LiveRound } from '#shared/lessons/courses.ts';
  import LessonPicker from '#client/src/features/lesson-picker/LessonPicker.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** Starts any lesson or live round, whatever state the class is in. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { plan, cues } = $derived(classroom);

  async function start(lesson: string | object): Promise<void> {
    await plan.give(lesson);
    classroom.showLesson();
  }

  async function startRound({ setup }: LiveRound): Promise<string | null> {
    if (!(await classroom.startSetup({ id: setup }))) return cues.refusal('act');
    classroom.setOverlay('lessons', false);
    return null;
  }
</script>

<Dialog
  wide
  title={t('catalogue.title')}
  bind:open={() => classroom.overlay === 'lessons', (open: boolean) => classroom.setOverlay('lessons', open)}
>
  <p>{t('anotherText')}</p>
  <LessonPicker
    given={plan.standing.given}
    {startRound}
    confirm={() => classroom.lessonControls.confirmDiscard('another')}
    {start}
  />
</Dialog>
