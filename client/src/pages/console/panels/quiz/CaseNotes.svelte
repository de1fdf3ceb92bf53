<script lang="ts">
  import { explainKey } from '#shared/practice/feedback.ts';
  import { skillTitle } from '#shared/practice/skill-ids.ts';
  import { joinSentences } from '#shared/text/lists.ts';
  import type { CaseView } from '#shared/wire/quiz.ts';
  import { keyText, mistakeText, scoreText } from '#client/src/features/practice/in-class/results.ts';
  import SideSection from '../../frame/SideSection.svelte';
  import { t } from './messages.ts';

  /** A case's answer, its reasons and the votes, which the wall keeps back until they are shown. */
  const { shown }: { readonly shown: CaseView } = $props();

  const { practiceCase, key } = $derived(shown);
  const tallies = $derived(shown.tallies ?? []);
</script>

<SideSection title={skillTitle(practiceCase.skill)}>
  <p class="text-strong text-ok">{keyText(practiceCase, key ?? [])}</p>
</SideSection>
{#if (tallies[0]?.voters ?? 0) > 0}
  <SideSection title={t('votes')}>
    <p>{joinSentences(scoreText(tallies), mistakeText(practiceCase, key ?? [], tallies))}</p>
  </SideSection>
{/if}
<SideSection title={t('why')}>
  {#each explainKey(practiceCase) as reason (reason)}<p class="text-s">{reason}</p>{/each}
</SideSection>
