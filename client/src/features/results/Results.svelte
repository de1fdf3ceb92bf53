<script lang="ts">
  import type { Snippet } from 'svelte';
  import { locationOf } from '../../../../shared/classroom/recording-id.ts';
  import { playedActs, type ActResult } from '../../../../shared/wire/act-result.ts';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { t } from './messages.ts';
  import { loadTitles, type Titles } from './titles.ts';

  /**
   * What became of the writes in each act of a class that has ended: on the wall, on phones and on the console. It is as
   * large as the text around it, and as wide as there is room.
   */
  type Props = {
    /** As the event `classroom` has them in `past`, and `GET /api/classrooms/CODE` in `acts`. */
    readonly acts: readonly (readonly ActResult[])[];
    /** Each act leads to its replay. Nobody can press on a wall. */
    readonly links?: boolean;
    /** More about an act, below its counts. */
    readonly details?: Snippet<[act: number]>;
  };
  let { acts, links = true, details }: Props = $props();

  const ENDS = ['ok', 'fail', 'info', 'lost'] as const;
  const played = $derived(playedActs(acts));
  const results = $derived(played.flat());
  const titles = $derived(loadTitles(results));
  const met = $derived(ENDS.filter((end) => results.some(({ writes }) => writes[end] > 0)));
</script>

{#snippet list(known: Titles | null)}
  <ol>
    {#each results as result (result.recording)}
      {@const { act } = locationOf(result.recording)}
      {@const system = known?.systems.get(result.system) ?? result.system}
      <li>
        <p class="what">
          {#if played.length > 1}<span class="act">{t('act', { number: act })}</span>{/if}
          <b lang="en">{system}</b>
          <span class="details"
            ><span lang="en">{known?.workloads.get(result.workload) ?? result.workload}</span
            >{result.clusters === 1 ? '' : `, ${t('clusters', { count: result.clusters })}`}</span
          >
        </p>
        {#if links}
          <a
            href={pathOf({ name: 'replay', id: result.recording })}
            aria-label={t('replayOf', { system, act })}
          >
            {t('replay')}
          </a>
        {/if}
        <ul>
          {#each ENDS as end (end)}
            <li class={[end, { none: result.writes[end] === 0 }]}>
              <OutcomeMark outcome={end} size="1.1em" />
              <b>{result.writes[end]}</b>
              {t(`ends.${end}`)}
            </li>
          {/each}
        </ul>
        {#if result.conflicts > 0}<p class="conflicts">{t('conflicts', { count: result.conflicts })}</p>{/if}
        {#if details !== undefined && played.some((ofAct) => ofAct.at(-1) === result)}
          <div class="more">{@render details(act)}</div>
        {/if}
      </li>
    {/each}
  </ol>
{/snippet}

<section aria-label={t('title')}>
  {#await titles}{@render list(null)}{:then known}{@render list(known)}{/await}
  {#if met.length === 0}
    <p class="legend">{t('none')}</p>
  {:else}
    <dl class="legend">
      {#each met as end (end)}
        <div>
          <dt>{t(`ends.${end}`)}</dt>
          <dd>{t(`means.${end}`)}</dd>
        </div>
      {/each}
    </dl>
    <p class="legend">{t('writesOnly')}</p>
  {/if}
</section>

<style>
  section {
    width: 100%;
    text-align: left;
    container-type: inline-size;
  }
  ol > li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.4em 1.2em;
    padding: 0.6em 0;
    border-bottom: 1px solid var(--line);
  }
  .what {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 0.5em;
    line-height: 1.2;
  }
  .what b {
    font-size: 1.15em;
  }
  .act,
  .details {
    color: var(--ink-soft);
    font-size: 0.85em;
  }
  .act {
    font-weight: 650;
  }
  ul,
  .more,
  .conflicts {
    grid-column: 1 / -1;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 0.3em 0.5em;
  }
  ul > li {
    display: flex;
    align-items: center;
    gap: 0.25em;
    white-space: nowrap;
  }
  .none {
    color: var(--ink-faint);
  }
  .none b {
    font-weight: 400;
  }
  .none :global(svg) {
    opacity: 0.35;
  }
  .conflicts {
    color: var(--info);
    font-weight: 650;
  }
  a {
    display: inline-flex;
    align-items: center;
    justify-self: start;
    min-height: var(--target);
    font-weight: 650;
  }
  .legend {
    margin-top: 0.8em;
    color: var(--ink-soft);
    font-size: 0.85em;
    line-height: 1.35;
  }
  dt,
  dd {
    display: inline;
  }
  dt {
    font-weight: 700;
  }
  dt::after {
    content: ':';
  }
  /* Four numbers have no room beside each other on a phone. */
  @container (max-width: 30em) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
