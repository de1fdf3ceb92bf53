<script lang="ts">
  import { TOP_LEVEL } from '#shared/practice/levels.ts';
  import { closeHomework } from '#client/src/features/browser-data/homework-list.ts';
  import { inLanguage, practiceLink, soloLink } from '#client/src/features/lesson-picker/links.ts';
  import { skillOfPart } from '#client/src/features/practice/course-skills.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LanguageChooser from '#client/src/ui/LanguageChooser.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { isScormPackage } from '#client/src/ui/site.ts';
  import { FIXED_LANGUAGE } from '../fixed-language.ts';
  import DeleteProgress from './DeleteProgress.svelte';
  import HandIn from './HandIn.svelte';
  import StorageNotice from './StorageNotice.svelte';
  import { minutesOf, sectionsOf, unitOf, type AssignedLesson, type Assignment } from './assignment.ts';
  import { BrowserProgress } from './browser-progress.svelte.ts';
  import { scoreOf, type LessonResult } from '#client/src/features/results/result-file.ts';
  import type { ScormProgress } from './scorm/scorm-progress.svelte.ts';
  import { t } from './messages.ts';
  import { withUnfinished } from './unfinished.ts';

  /** The lessons of a homework with the student's results, and how they reach the teacher. */
  type Props = {
    readonly assignment: Assignment;
    readonly progress: BrowserProgress | ScormProgress;
    readonly onplay: (lesson: AssignedLesson) => void;
  };
  let { assignment, progress, onplay }: Props = $props();

  const { lessons } = $derived(assignment);
  const unfinished = $derived(lessons.filter(({ key }) => progress.results[key]?.isFinished !== true));
  const hasStarted = $derived(lessons.some(({ key }) => progress.results[key] !== undefined));
  const unit = $derived(unitOf(assignment));
  const hasSkills = $derived(lessons.some(({ source }) => skillOfPart(source) !== null));

  function onhandin(): void {
    if (unfinished.length === 0) closeHomework(lessons.map(({ key }) => progress.ownKey(key)));
  }

  function resultText(result: LessonResult): string {
    const { isFinished, practice } = result;
    if (practice === undefined) return isFinished ? t('score', scoreOf([result])) : t('inProgress');
    return isFinished ? t('skillFinished', practice) : t('skillLevel', { ...practice, of: TOP_LEVEL });
  }

  function notStartedText({ minutes, isUntranslated }: AssignedLesson): string {
    const text = minutes === null ? t('notStarted') : t('minutes', { minutes });
    return isUntranslated ? `${text} · ${t('inEnglish')}` : text;
  }
</script>

<Page title="{t('pageTitle', { title: assignment.title })} · {PRODUCT_NAME}" hasNavigation={false}>
  <div class="overview v-stack contained gap-3 break-anywhere">
    <div>
      <p class="eyebrow">{t('homework')}</p>
      <h1><LessonText text={assignment.title} /></h1>
      <p class="totals soft">
        <span>
          {t(`finished.${unit}`, {
            count: lessons.length - unfinished.length,
            of: lessons.length,
          })}
        </span>{#if lessons.length > 1}<span>{t('total', { minutes: minutesOf(lessons) })}</span>{/if}
      </p>
    </div>
    <StorageNotice storage="saved" warning={progress.warning} isHomework />
    {#each sectionsOf(assignment) as section, index (index)}
      {#if section.title !== null}
        <div class="totals class">
          <h2 class="text-m"><LessonText text={section.title} inline /></h2>
          <span class="soft">{t('minutes', { minutes: minutesOf(section.lessons) })}</span>
        </div>
      {/if}
      <ol class="v-stack contained gap-3 break-anywhere">
        {#each section.lessons as lesson (lesson.key)}
          {const result = $derived(progress.results[lesson.key])}
          {const skill = $derived(skillOfPart(lesson.source))}
          {const action = $derived(
            result === undefined ? t('start') : result.isFinished ? t('review') : t('resume'),
          )}
          <li class="card v-stack gap-3">
            <div>
              <svelte:element this={section.title === null ? 'h2' : 'h3'} class="title">
                <LessonText text={lesson.title} />
              </svelte:element>
              <p class={result?.isFinished ? 'done' : 'soft'}>
                {result === undefined ? notStartedText(lesson) : resultText(result)}
              </p>
              {#if result?.isFinished && !isScormPackage}
                <a
                  class="text-s text-strong"
                  href={inLanguage(
                    skill === null ? soloLink(lesson.source) : practiceLink(skill),
                    FIXED_LANGUAGE,
                  )}
                  aria-label={t('action', { action: t('practise'), title: lesson.title })}
                >
                  {t('practise')}
                </a>
              {/if}
            </div>
            <!-- A finished skill has nothing to review. -->
            {#if skill === null || !result?.isFinished}
              <Button
                tone={lesson === unfinished[0] ? 'primary' : 'plain'}
                aria-label={t('action', { action, title: lesson.title })}
                onclick={() => onplay(lesson)}
              >
                {action}
              </Button>
            {/if}
          </li>
        {/each}
      </ol>
    {/each}
    {#if progress instanceof BrowserProgress}
      {#if hasStarted}
        <HandIn
          {assignment}
          {progress}
          unfinished={unfinished.length}
          about={unit === 'skill' ? t('aboutSkillsFile') : hasSkills ? t('aboutCombinedFile') : undefined}
          {onhandin}
        />
      {:else}
        <p class="soft">{t('how')}</p>
      {/if}
      <DeleteProgress {progress} />
    {:else}
      {#if progress.storedScore !== null}
        <p role="status" class="done">
          {withUnfinished(t('reported', { score: progress.storedScore }), unfinished.length)}
        </p>
      {:else if progress.reporter?.delivery === 'sending'}
        <p role="status" class="soft">{t('sending')}</p>
      {/if}
      {#if progress.reporter !== null && unit !== 'skill'}<p class="soft">{t('howInPackage')}</p>{/if}
      {#if progress.reporter !== null && hasSkills}<p class="soft">{t('howSkillsInPackage')}</p>{/if}
      {#if progress.reporter !== null && unfinished.length > 0}<p class="soft">{t('resuming')}</p>{/if}
    {/if}
    {#if FIXED_LANGUAGE === null}
      <LanguageChooser whenItApplies={() => (hasStarted && unit !== 'skill' ? t('languageKept') : null)} />
    {/if}
  </div>
</Page>

<style>
  h1 {
    margin-block: var(--space-1);
    font-size: var(--text-xl);
  }
  .totals {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--space-3);
  }
  .class {
    margin-top: var(--space-3);
  }
  .title {
    font-size: var(--text-m);
    text-wrap: wrap;
  }
  li {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: var(--space-3) var(--space-4);
  }
  a {
    display: inline-block;
    padding-block: var(--space-1);
  }
  .soft,
  .done {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .done {
    color: var(--ok);
    font-weight: 600;
  }
  /* A long German word would break beside the button. */
  @media (max-width: 22rem) {
    li {
      gap: var(--space-2);
      padding-inline: var(--space-3);
    }
    .title,
    li > :global(.button) {
      font-size: var(--text-s);
    }
  }
</style>
