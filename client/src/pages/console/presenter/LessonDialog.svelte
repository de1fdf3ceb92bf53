<script lang="ts">
  import LessonPicker from '../../../features/lesson-picker/LessonPicker.svelte';
  import { giveLesson } from '../../../net/lessons.ts';
  import { fetchQuestions } from '../../../net/questions.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** Starts a lesson, whatever state the class is in. */
  type Props = { readonly classroom: ConsoleClassroom; readonly secret: string };
  let { classroom, secret }: Props = $props();

  const isOpen = $derived(classroom.overlay === 'lessons');
  let given = $state.raw<readonly string[]>([]);

  $effect(() => {
    if (!isOpen) return;
    // The marks are a convenience: the list works without them.
    void fetchQuestions(classroom.code)
      .catch(() => [])
      .then((questions) => (given = questions.flatMap(({ lesson }) => lesson ?? [])));
  });

  async function start(lesson: string | object): Promise<void> {
    await giveLesson(classroom.code, secret, lesson);
    classroom.setOverlay('lessons', false);
    if (classroom.view === 'controls') classroom.view = 'presenter';
  }
</script>

<Dialog
  wide
  title={classroom.slide === null ? t('menu.give') : t('menu.another')}
  bind:open={() => isOpen, (open: boolean) => classroom.setOverlay('lessons', open)}
>
  <p>{t('anotherText')}</p>
  <LessonPicker {given} confirm={() => classroom.lessonControls.confirmDiscard('another')} {start} />
</Dialog>
