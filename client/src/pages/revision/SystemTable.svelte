<script lang="ts">
  import { SYSTEMS } from './content.ts';
  import RunLink from './RunLink.svelte';
  import { t } from './messages.ts';
</script>

<section>
  <h2>{t('systems')}</h2>
  <table>
    <thead class="text-s text-soft">
      <tr>
        <th scope="col">{t('system')}</th>
        <th scope="col">{t('usualLabel')}</th>
        <th scope="col">{t('verdict')}</th>
        <th scope="col">{t('behaviour')}</th>
      </tr>
    </thead>
    <tbody>
      {#each SYSTEMS as { name, usualLabel, verdict, behaviour, evidence } (name)}
        <tr>
          <th scope="row" translate="no">{name}</th>
          <td class="usual" data-label={t('usualLabel')}>{usualLabel}</td>
          <td class="verdict text-accent text-strong" data-label={t('verdict')}>{verdict}</td>
          <td class="behaviour">{behaviour} <RunLink {evidence} subject={name} /></td>
        </tr>
      {/each}
    </tbody>
  </table>
</section>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }
  tr {
    border-bottom: 1px solid var(--line);
  }
  th,
  td {
    padding: var(--space-2) var(--space-3) var(--space-2) 0;
    text-align: left;
    vertical-align: baseline;
  }
  th,
  .verdict {
    white-space: nowrap;
  }
  @media screen and (min-width: 64rem) {
    th,
    td {
      padding-right: var(--space-5);
    }
  }
  @media screen and (max-width: 44rem) {
    thead {
      display: none;
    }
    tr {
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--space-3);
      padding: var(--space-2) 0;
    }
    th,
    td {
      padding: 0;
    }
    th,
    .behaviour {
      width: 100%;
    }
    .verdict {
      white-space: normal;
    }
    [data-label]::before {
      content: attr(data-label) ': ';
      color: var(--ink-soft);
      font-weight: 400;
    }
    .behaviour > :global(a) {
      display: flex;
    }
  }
  @media print {
    table {
      font-size: var(--text-s);
    }
    th,
    td {
      padding-block: 0.1rem;
    }
  }
</style>
