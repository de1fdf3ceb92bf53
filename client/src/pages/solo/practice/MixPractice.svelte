<script lang="ts">
  import { isRightAnswer } from '#shared/practice/cases.ts';
  import type { Answer } from '#shared/practice/skill.ts';
  import { practiceLink } from '#client/src/features/lesson-picker/links.ts';
  import CaseScreen from '#client/src/features/practice/case/CaseScreen.svelte';
  import { recordMissInMix, recordRightAnswer } from '#client/src/features/practice/store/mix-misses.ts';
  import { advanceMix, answerInMix } from '#client/src/features/practice/store/mix.ts';
  import { openMix } from '#client/src/features/practice/store/stored-mix.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { withinPage } from '../learning/within-page.ts';
  import { t } from './messages.ts';
  import MixResult from './MixResult.svelte';
  import PracticeNotice from './PracticeNotice.svelte';

  /** Cases from all skills, one after the other, and then the result. */
  const stored = openMix();
  const mix = $derived(stored.state);
  const open = $derived(mix?.cases[mix.position]);

  function onanswer(answer: Answer): void {
    const unanswered = open?.answer === null ? open.practiceCase : null;
    const isCounted = stored.update((state) => answerInMix(state, answer));
    if (unanswered === null || !isCounted) return;
    if (isRightAnswer(unanswered, answer)) recordRightAnswer(unanswered);
    else recordMissInMix(unanswered);
  }

  // Another tab has deleted the learner's progress.
  $effect(() => {
    if (mix === null) location.replace(withinPage(practiceLink()));
  });
</script>

<svelte:head>
  <title>{t('mix.title')} · {PRODUCT_NAME}</title>
</svelte:head>

{#if mix !== null && open !== undefined}
  {const position = $derived({ number: mix.position + 1, of: mix.cases.length })}
  <CaseScreen
    {...open}
    subtitle={t('mix.position', position)}
    nextLabel={position.number === position.of ? t('mix.toResult') : undefined}
    {onanswer}
    onnext={() => stored.update(advanceMix)}
    onback={() => location.assign(withinPage(practiceLink()))}
  >
    {#snippet notice()}<PracticeNotice wasDamaged={stored.wasDamaged} />{/snippet}
  </CaseScreen>
{:else if mix !== null}
  <MixResult {mix} />
{/if}
