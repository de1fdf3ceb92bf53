<script lang="ts">
  import { untrack } from 'svelte';
  import { drawCase, keyOf, rememberCase, type PracticeCase } from '#shared/practice/cases.ts';
  import { explainItem, leadingItem } from '#shared/practice/feedback.ts';
  import { LEVELS, type Level } from '#shared/practice/levels.ts';
  import { SKILL_IDS, skillTitle, type SkillId } from '#shared/practice/skill-ids.ts';
  import { SKILLS } from '#shared/practice/skills.ts';
  import { joinSentences } from '#shared/text/lists.ts';
  import { skillsAfter } from '#client/src/features/practice/course-skills.ts';
  import CaseBoard from '#client/src/features/practice/in-class/CaseBoard.svelte';
  import { keyText } from '#client/src/features/practice/in-class/results.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Segmented from '#client/src/ui/Segmented.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t as pollText } from '../poll/messages.ts';
  import { t } from './messages.ts';

  /** Shows a fresh case of a skill with its answer, until the teacher asks one. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  /** The first level is too easy to divide a class. */
  const USUAL_LEVEL = 2;

  let recent: readonly number[] = [];
  let drawn = $state.raw(
    untrack(() => draw(suggestedSkill(), classroom.shownCase?.practiceCase.level ?? USUAL_LEVEL)),
  );

  const { skill, level } = $derived(drawn);
  const key = $derived(classroom.isPresenting ? null : keyOf(drawn));

  function suggestedSkill(): SkillId {
    return classroom.caseSkill ?? skillsAfter(classroom.currentPart)[0] ?? SKILL_IDS[0];
  }

  function draw(id: SkillId, at: Level): PracticeCase {
    const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
    const practiceCase = drawCase(id, at, seed, recent);
    recent = rememberCase(recent, practiceCase);
    return practiceCase;
  }

  async function ask(): Promise<void> {
    const { cues } = classroom;
    if (!cues.isPending('ask') && (await cues.askQuiz({ kind: 'ask-case', ...drawn })))
      classroom.setOverlay('case', false);
  }
</script>

<div class="v-stack contained gap-3">
  <div class="choice h-stack h-wrap gap-3">
    <label class="v-stack gap-1">
      <span class="text-strong">{t('skill')}</span>
      <select bind:value={() => skill, (id: SkillId) => (drawn = draw(id, level))}>
        {#each SKILL_IDS as id (id)}<option value={id}>{skillTitle(id)}</option>{/each}
      </select>
    </label>
    <Segmented
      label={t('level')}
      compact
      options={LEVELS.map(String).map((value) => ({ value, label: value }))}
      value={String(level)}
      onchange={(at) => (drawn = draw(skill, LEVELS[Number(at) - 1] ?? level))}
    />
    <Button onclick={() => (drawn = draw(skill, level))}>{t('drawAnother')}</Button>
  </div>
  <h3 class="text-m">{SKILLS[skill].pose(drawn.case).text}</h3>
  <div class="board"><CaseBoard practiceCase={drawn} {key} explained={null} tallies={[]} /></div>
  {#if key === null}
    <p class="reason text-s text-soft">{t('answerHidden')}</p>
  {:else}
    {@const { headline, detail } = explainItem(drawn, leadingItem(drawn, key))}
    <p class="reason text-s">
      <b class="text-ok">{keyText(drawn, key)}</b><br />
      {joinSentences(headline, detail)}
    </p>
  {/if}
  <p class="text-s text-soft">{pollText('marked', { pointFor: classroom.summary?.pointFor ?? 'last' })}</p>
  <Refused commands={classroom.cues} control="ask" />
  <Button tone="primary" onclick={ask}>{pollText('send')}</Button>
</div>

<style>
  .choice {
    align-items: end;
  }
  label {
    flex: 1 1 14rem;
  }
  select {
    min-height: var(--target);
    border-radius: var(--radius-m);
  }
  .board {
    display: grid;
    height: min(19rem, 40vh);
  }
  /* The button stays where it is from one case to the next. */
  .reason {
    min-height: 4.5em;
  }
</style>
