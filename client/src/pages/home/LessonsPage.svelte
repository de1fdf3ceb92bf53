<script lang="ts">
  import LessonPicker from '../../features/lesson-picker/LessonPicker.svelte';
  import { soloLink, type LessonSource } from '../../features/lesson-picker/links.ts';
  import { openClass } from '../../features/lesson-picker/open-class.ts';
  import Page from '../../ui/Page.svelte';
  import { isStaticSite } from '../../ui/site.ts';
  import { openLiveRound } from './open-free-play.ts';
  import { home as t } from './words.ts';

  function playAlone(lesson: LessonSource): Promise<void> {
    location.assign(soloLink(lesson));
    return Promise.resolve();
  }
</script>

<Page title={t.lessonsAlone} wide
  ><section class="v-stack contained" aria-labelledby="lessons">
    <header>
      <h2 id="lessons" tabindex="-1">{isStaticSite ? t.lessonsAlone : t.lessons}</h2>
      <p>{t.lessonsText}</p>
    </header>
    <LessonPicker
      hasLinks
      canTeach={!isStaticSite}
      start={isStaticSite ? playAlone : openClass}
      startRound={isStaticSite ? undefined : openLiveRound}
    />
  </section></Page
>

<style>
  h2 {
    scroll-margin-top: var(--space-4);
    font-size: var(--text-2xl);
    outline: none;
  }
  header p {
    margin-top: var(--space-1);
    color: var(--ink-soft);
  }
</style>
