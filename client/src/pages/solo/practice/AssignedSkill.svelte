<script lang="ts">
  import { untrack } from 'svelte';
  import { parseProgress, startSkill } from '#shared/practice/progress.ts';
  import type { SkillId } from '#shared/practice/skill-ids.ts';
  import { unfinishedAfter } from '#client/src/features/browser-data/learning-path.ts';
  import { homeworkStorageName } from '#client/src/features/browser-data/progress-data.ts';
  import { skillOfPart, skillPartId } from '#client/src/features/practice/course-skills.ts';
  import { StoredPractice } from '#client/src/features/practice/store/stored-practice.svelte.ts';
  import { isScormPackage } from '#client/src/ui/site.ts';
  import type { HomeworkHooks } from '../homework-hooks.ts';
  import type { Progress } from '../homework/progress.ts';
  import { isFurtherInSkill } from '#client/src/features/results/result-file.ts';
  import { skillResultOf, standingFrom } from '../homework/skill-result.ts';
  import StorageNotice from '../homework/StorageNotice.svelte';
  import { t as soloText } from '../messages.ts';
  import { t as playerText } from '../player/messages.ts';
  import { t } from './messages.ts';
  import SkillCases from './SkillCases.svelte';

  /** One skill as homework. It has its own levels, and reports every answer. */
  type Props = { readonly skill: SkillId; readonly progress: Progress; readonly homework: HomeworkHooks };
  const props: Props = $props();
  const { skill, progress, homework } = untrack(() => ({ ...props }));

  const part = skillPartId(skill);
  const result = progress.results[part];
  const start = (seed: number) => startSkill(skill, seed, standingFrom(result));
  const stored = new StoredPractice(homeworkStorageName(progress.ownKey(`practice:${skill}`)), {
    parse: (value) => parseProgress(skill, value),
    start,
  });
  // The student may have gone further on another device since this browser stored its case.
  const storedResult = stored.state && skillResultOf(skill, stored.state);
  if (result !== undefined && storedResult !== null && isFurtherInSkill(result, storedResult))
    stored.update((_, seed) => start(seed));

  const next = $derived(unfinishedAfter(part, homework.parts, homework.isFinished));
  const onwardLabel = $derived.by(() => {
    if (next === null) return soloText('myResults');
    return skillOfPart(next) === null ? playerText('nextPart') : t('nextSkill');
  });

  $effect(() => {
    const { state } = stored;
    if (state !== null) untrack(() => homework.onresult(skillResultOf(skill, state)));
  });
  // A course site's frame may reach below the window, and take the main button with it.
  $effect(() => {
    if (isScormPackage) document.querySelector('footer')?.scrollIntoView({ block: 'nearest' });
  });
</script>

<SkillCases
  {stored}
  {onwardLabel}
  onfinish={() => (next === null ? homework.onleave() : homework.onopen(next))}
  onback={homework.onleave}
>
  {#snippet notice()}
    {#if stored.wasDamaged}<p class="callout tint-info text-xs" role="alert">{t('damagedCase')}</p>{/if}
    <StorageNotice storage="saved" warning={homework.warning()} isHomework />
  {/snippet}
</SkillCases>
