<script lang="ts">
  import LessonPicker from '../lessons/LessonPicker.svelte';
  import { goToConsole } from '../lessons/go-to-console.ts';
  import { lessonsWords } from '../lessons/words.ts';
  import { openLesson } from '../net/lessons.ts';
  import { pathOf } from '../ui/router.ts';
  import { rememberClassroom } from './recent.ts';
  import { home as t } from './words.ts';

  /** Opens a class with a lesson in one press. */
  async function start(lesson: string | object, title: string): Promise<void> {
    const opened = await openLesson(lesson);
    rememberClassroom({ code: opened.code, title, openedAt: Date.now() });
    goToConsole(opened);
  }
</script>

<section class="card" aria-labelledby="lessons">
  <header>
    <h2 id="lessons">{t.lessons}</h2>
    <p>{t.lessonsText}</p>
  </header>
  <LessonPicker {start} />
  <a href={pathOf({ name: 'interview', code: null })}>{lessonsWords.interview}</a>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-5) var(--space-4) var(--space-4);
    box-shadow: var(--shadow);
  }
  h2 {
    font-size: var(--text-xl);
  }
  header p {
    color: var(--ink-soft);
  }
  a {
    justify-self: start;
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-weight: 600;
  }
</style>
