<script lang="ts">
  import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
  import { courseLink, practiceLink } from '#client/src/features/lesson-picker/links.ts';
  import { skillsMissedInMix } from '#client/src/features/practice/store/mix-misses.ts';
  import { standingIn } from '#client/src/features/practice/store/standings.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import SkillList from '../practice/SkillList.svelte';
  import { t } from './messages.ts';
  import { answeredQuestions, isWorthRetrying } from './missed-work.ts';
  import { withinPage } from './within-page.ts';

  /** The ways back to what the learner has done so far. */
  const missedQuestions = $derived(answeredQuestions().filter(isWorthRetrying).length);
  const finishedSkills = $derived(SKILL_IDS.filter((skill) => standingIn(skill)?.isFinished === true).length);
  const missedSkills = $derived(skillsMissedInMix());
</script>

<section class="card">
  <h3 class="text-s text-accent">{t('revise.title')}</h3>
  <a class="text-strong" href={withinPage(courseLink('ending'))}>
    {missedQuestions === 0 ? t('toEnding') : t('revise.missed', { count: missedQuestions })}
  </a>
  <a class="text-strong" href={withinPage(practiceLink())}>
    {finishedSkills === 0
      ? t('skills.all')
      : t('skills.totals', { count: finishedSkills, of: SKILL_IDS.length })}
  </a>
  {#if missedSkills.length > 0}
    <div class="skills"><SkillList skills={missedSkills} /></div>
  {/if}
  <a class="text-strong" href={pathOf({ name: 'revision' })}>{t('ending.revision')}</a>
</section>

<style>
  section {
    padding: var(--space-3) var(--space-3) 0;
  }
  h3 {
    margin-bottom: var(--space-2);
  }
  a {
    display: flex;
    align-items: center;
    min-height: var(--target);
    padding-block: var(--space-1);
    border-top: 1px solid var(--line);
    line-height: 1.25;
  }
  .skills {
    padding: 0 0 var(--space-1) var(--space-3);
  }
</style>
