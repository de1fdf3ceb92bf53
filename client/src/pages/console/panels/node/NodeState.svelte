<script lang="ts">
  import { valueText } from '#shared/describe/values.ts';
  import { displayName } from '#shared/text/catalogue.ts';
  import { translateNote } from '#client/src/text/node-notes.ts';
  import { seconds } from '#client/src/text/faults.ts';
  import { t } from './messages.ts';
  import type { Inspection } from '../../state/inspect.ts';

  /** A node's data and internal state, and how much of the cluster it can reach. */
  type Props = {
    readonly found: Inspection;
    readonly others: number;
    readonly agrees: boolean | null;
  };
  let { found, others, agrees }: Props = $props();

  const reach = $derived.by(() => {
    if (found.reach.length === 0) return t('reachNobody');
    return found.reach.length === others ? t('reachAll') : found.reach.join(' ');
  });
  type Row = readonly [label: string, text: string, language?: string];
  const rows = $derived<readonly Row[]>([
    ...(found.term === null ? [] : [[t('term'), String(found.term)] as const]),
    ...(found.term === null ? [] : [[t('knownLeader'), found.leader ?? t('nobody')] as const]),
    ...found.facts.map((fact): Row => translateNote(fact) ?? [...fact, 'en']),
    [
      t('clock'),
      found.clockOffset === 0
        ? t('exact')
        : `${found.clockOffset > 0 ? '+' : '−'}${seconds(Math.abs(found.clockOffset))}`,
    ],
    [t('reach'), reach],
    [t('agrees'), agrees === null ? t('agreesUnknown') : agrees ? t('agreesYes') : t('agreesNo')],
  ]);
</script>

<section class="v-stack" aria-labelledby="data-title">
  <h3 class="text-s" id="data-title">{t('data')}</h3>
  {#if found.data.length === 0}
    <p class="text-xs text-faint">{t('noData')}</p>
  {:else}
    <table>
      <thead>
        <tr>
          <th scope="col">{t('key')}</th>
          <th scope="col">{t('value')}</th>
          <th scope="col">{t('version')}</th>
        </tr>
      </thead>
      <tbody>
        {#each found.data as { key, values, version } (key)}
          <tr class={{ siblings: values.length > 1 }}>
            <th scope="row">{displayName(key)}</th>
            <td>
              {#if values.length > 1}
                <span class="count text-info text-strong">
                  {t('siblings', { count: values.length })}
                </span>
              {/if}
              {#each values as value, index (index)}<span class="value">{valueText(value)}</span>{/each}
            </td>
            <td class="mono text-xs text-soft" lang="en">{version}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>
<section class="v-stack" aria-labelledby="facts-title">
  <h3 class="text-s" id="facts-title">{t('facts')}</h3>
  <dl>
    {#each rows as [label, text, lang] (label)}
      <dt class="text-faint" {lang}>{label}</dt>
      <dd class="tabular break-anywhere" {lang}>{text}</dd>
    {/each}
  </dl>
  <p class="text-xs text-faint">{t('truth')} {t('knowsText')}</p>
</section>

<style>
  section {
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-s);
  }
  thead th {
    color: var(--ink-faint);
    font-size: var(--text-xs);
    font-weight: 500;
  }
  th {
    text-align: left;
  }
  th,
  td {
    padding: 0.2rem 0.5rem 0.2rem 0;
    border-bottom: 1px solid var(--line);
    vertical-align: baseline;
    overflow-wrap: anywhere;
  }
  .siblings td,
  .siblings th {
    background: var(--info-tint);
  }
  .count {
    display: block;
    font-size: var(--text-xs);
  }
  .value {
    display: inline-block;
    margin-right: var(--space-1);
    padding: 0 var(--space-1);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-s);
    background: var(--surface);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 2px var(--space-3);
    font-size: var(--text-s);
  }
</style>
