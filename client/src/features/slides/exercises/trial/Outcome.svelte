<script lang="ts">
  import type { TrialOutcome } from '#shared/teaching/exercises/trial.ts';
  import Picture from '../../Picture.svelte';
  import Mark from '../Mark.svelte';
  import { isolate } from '#shared/text/lists.ts';
  import { teamName } from '#client/src/text/teams/team-names.ts';
  import { t as voteText } from '#client/src/text/votes/messages.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';

  const { outcome }: { readonly outcome: TrialOutcome } = $props();

  const { option, team, rightAnswer } = $derived(outcome);
</script>

{#if option !== null}
  {const choice = $derived({ option: isolate(option.text), team: team === null ? '' : teamName(team + 1) })}
  <p><Sentence parts={t.parts(team === null ? 'chose' : 'teamChose', choice)} /></p>
{/if}
{#if rightAnswer !== undefined}
  <p>
    {voteText('rightAnswer')} <b><LessonText text={rightAnswer} inline /></b>
  </p>
{/if}
{#if option !== null}
  <dl class="card">
    {#each option.cases as { label, passes, text }, i (i)}
      <dt><LessonText text={label} /></dt>
      <dd><Mark isGood={passes} {text} /></dd>
    {/each}
  </dl>
  {#if option.cases.length > 1}
    <p>
      <LessonText text={t('pictured', { label: option.cases[option.pictured]?.label ?? '' })} inline />
    </p>
  {/if}
  <div><Picture scene={option.scene} /></div>
{:else if team !== null}
  <p>{t('noTeamChoice')}</p>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-1) var(--space-3);
    padding: var(--space-2) var(--space-3);
  }
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 23rem;
    font-size: var(--text-s);
    overflow-wrap: normal;
  }
</style>
