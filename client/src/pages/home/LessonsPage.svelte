<script lang="ts">
  import { onMount } from 'svelte';
  import LessonPicker from '#client/src/features/lesson-picker/LessonPicker.svelte';
  import {
    courseLink,
    freePlayLink,
    soloLink,
    type LessonSource,
  } from '#client/src/features/lesson-picker/links.ts';
  import { teach } from '#client/src/features/lesson-picker/teach.ts';
  import { canContinue, loadOwnClasses } from '#client/src/features/own-classes/own-classes.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LanguageChooser from '#client/src/ui/LanguageChooser.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import { t } from './messages.ts';
  import OtherRounds from './OtherRounds.svelte';
  import PlanList from './plan-list/PlanList.svelte';
  import SetHomework from './SetHomework.svelte';

  /** `/lessons`: everything that can be started, played alone or set as homework. */
  let given: readonly string[] = $state.raw([]);

  // The page marks what the teacher's latest class has had.
  onMount(async () => {
    if (!isStaticSite) given = (await loadOwnClasses()).find(canContinue)?.progress.given ?? [];
  });

  function playAlone(lesson: LessonSource): Promise<void> {
    location.assign(soloLink(lesson));
    return Promise.resolve();
  }
</script>

<Page title="{common('lessons')} · {PRODUCT_NAME}" wide>
  <div class="heading h-wrap gap-3">
    <div>
      <h1>{common('lessons')}</h1>
      <p class="text-soft">{t('lessonsText')}</p>
    </div>
    <div class="h-wrap">
      <SetHomework />
      <Button href={pathOf({ name: 'exam' })}>{common('makeExam')}</Button>
      <Button href={courseLink()}>{t('learnAloneButton')}</Button>
      {#if !isStaticSite}<OtherRounds />{/if}
    </div>
  </div>
  <LessonPicker
    {given}
    hasLinks
    action="teach"
    canTeach={!isStaticSite}
    start={isStaticSite ? playAlone : teach}
  >
    {#snippet plans()}<PlanList {given} />{/snippet}
  </LessonPicker>
  <nav class="text-s text-strong" aria-label={t('more')}>
    <a href={freePlayLink()}>{t('freePlay')}</a>
    <a href={pathOf({ name: 'editor', id: null })}>{t('editor')}</a>
    <a href={pathOf({ name: 'challenge', id: null })}>{t('challenges')}</a>
    <a href={pathOf({ name: 'interview', code: null })}>{t('interview')}</a>
  </nav>
  <LanguageChooser />
</Page>

<style>
  .heading {
    align-items: center;
    justify-content: space-between;
    margin-bottom: var(--space-4);
  }
  .heading > :first-child {
    flex: 1 1 20rem;
  }
  h1 {
    margin-bottom: var(--space-1);
    font-size: var(--text-2xl);
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    margin-top: var(--space-5);
    border-top: 1px solid var(--line);
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
  }
</style>
