<script lang="ts">
  import type { TrialResults, TriedOption } from '#shared/teaching/exercises/trial.ts';
  import Mark from '#client/src/features/slides/exercises/Mark.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { speak } from '#client/src/ui/narration.ts';
  import { t } from '../../messages.ts';
  import ScenePicture from '../ScenePicture.svelte';

  /** How each option that was tried did in each case, and the run of the player's own, or of `other`. */
  type Props = {
    readonly results: TrialResults;
    readonly option: TriedOption | null;
    readonly other: TriedOption | null;
  };
  const { results, option, other }: Props = $props();

  const tried = $derived(results.options.filter(({ cases }) => cases !== null));
  const spoken = $derived((other ?? option)?.cases.map(({ label, text }) => `${label}: ${text}`) ?? []);
</script>

<table {@attach speak(...spoken)}>
  <thead>
    <tr>
      <td></td>
      {#each results.cases as label, i (i)}
        <th scope="col" class="text-soft">
          <LessonText text={label} />
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each tried as { text, votes, cases }, i (i)}
      <tr>
        <th scope="row" class={{ 'text-accent': votes > 0 }}>
          <LessonText text={votes > 0 ? t('ownNode', { name: text }) : text} />
        </th>
        {#each cases ?? [] as { passes, text }, c (c)}
          <td class={passes ? 'tint-ok' : 'tint-fail'}><Mark isGood={passes} {text} /></td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
{#if other !== null}
  {#key other.text}<ScenePicture scene={other.scene} run={other.text} />{/key}
{:else if option !== null}
  <ScenePicture
    scene={option.scene}
    run={option.cases.every(({ passes }) => passes) ? t('ownPasses') : t('ownFails')}
  />
{/if}

<style>
  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 0.2em;
    font-size: 0.85em;
    line-height: 1.15;
    overflow-wrap: normal;
    hyphens: auto;
  }
  th,
  td {
    padding: 0.45em 0.25em;
    border-radius: 0.4em;
    font-weight: 650;
    text-align: center;
  }
  thead th {
    padding-block: 0;
    vertical-align: bottom;
  }
  tbody th {
    padding-inline-start: 0;
    text-align: start;
  }
</style>
