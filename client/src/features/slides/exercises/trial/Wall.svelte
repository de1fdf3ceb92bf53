<script lang="ts">
  import type { TrialResults } from '#shared/teaching/exercises/trial.ts';
  import Fitted from '../../../frame/Fitted.svelte';
  import Mark from '../Mark.svelte';
  import { formatList } from '#shared/text/lists.ts';
  import { teamName } from '#client/src/text/teams/team-names.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';

  const { results }: { readonly results: TrialResults } = $props();

  const TEAMS_NAMED_MAX = 6;

  const hasVotes = $derived(results.options.some(({ votes }) => votes > 0));

  function teamList(teams: readonly number[]): string {
    if (teams.length > TEAMS_NAMED_MAX) return t('teamCount', { count: teams.length });
    return formatList(
      teams.map((team) => teamName(team + 1)),
      'commas',
    );
  }
</script>

<Fitted>
  <table class={{ roomy: results.cases.length < 3 }}>
    <thead>
      <tr>
        <th class="text-soft text-strong" scope="col" aria-label={t('option')}></th>
        {#if hasVotes}
          <th scope="col" class="who text-soft text-strong">
            {results.options[0]?.teams === null ? t('votes') : t('teams')}
          </th>
        {/if}
        {#each results.cases as label, i (i)}
          <th class="text-soft text-strong" scope="col">
            <LessonText text={label} />
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each results.options as { text, votes, teams, cases }, i (i)}
        <tr>
          <th scope="row"><LessonText {text} /></th>
          {#if hasVotes}<td class="who tabular">{teams === null ? votes : teamList(teams)}</td>{/if}
          {#each cases ?? [] as { passes, text }, c (c)}
            <td class={passes ? 'passes' : 'fails'}><Mark isGood={passes} {text} /></td>
          {:else}
            <td class="untried text-soft text-strong" colspan={results.cases.length}>{t('untried')}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</Fitted>

<style>
  table {
    align-self: center;
    width: 100%;
    border-collapse: separate;
    border-spacing: 0.25em;
    font-size: var(--type-l);
    line-height: 1.15;
    overflow-wrap: normal;
  }
  .roomy {
    font-size: var(--type-xl);
  }
  th,
  td {
    padding: 0.25em 0.5em;
    border-radius: 0.4em;
    text-align: center;
  }
  tbody th {
    height: 3.4em;
    text-align: start;
  }
  td.who {
    color: var(--accent);
    font-weight: 750;
  }
  .untried {
    border: 0.06em dashed var(--line);
  }
  .passes,
  .fails {
    white-space: nowrap;
  }
  .passes {
    background: var(--ok-tint);
  }
  .fails {
    background: var(--fail-tint);
  }
  @media (max-width: 32rem) {
    table,
    .roomy {
      border-spacing: 0.15em;
      font-size: var(--type-s);
    }
    th,
    td {
      padding-inline: 0.2em;
    }
    .passes,
    .fails {
      white-space: normal;
    }
    tbody th {
      height: 2.9em;
    }
    .who {
      display: none;
    }
  }
</style>
