<script lang="ts">
  import type { ConsistencyVerdict } from '#shared/analysis/judge.ts';
  import Timeline from '#client/src/diagrams/timeline/Timeline.svelte';
  import type { CanvasNamer } from '#client/src/text/canvas-names.ts';
  import { t } from './messages.ts';
  import VerdictMark from './VerdictMark.svelte';
  import type { DrawWitness } from './witness.ts';
  import { modelsText, timeText } from './analysis-text.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';

  /** The verdict of each model on the run, the strictest first, with the operations that broke it, and when. */
  type Props = {
    readonly verdicts: readonly ConsistencyVerdict[];
    readonly name: CanvasNamer;
    readonly drawWitness: DrawWitness;
    /** The moment looked at: a model that breaks later holds so far. */
    readonly at: number;
    readonly onseek: ((at: number) => void) | null;
  };
  let { verdicts, name, drawWitness, at, onseek }: Props = $props();

  const decided = $derived(verdicts.filter(({ verdict }) => verdict === 'ok' || verdict === 'violated'));
  const untested = $derived(verdicts.filter(({ verdict }) => verdict === 'vacuous'));
  const open = $derived(verdicts.filter(({ verdict }) => verdict === 'unknown'));

  function isComing({ at: brokenAt }: ConsistencyVerdict): boolean {
    return brokenAt !== null && at < brokenAt;
  }
</script>

<ul>
  {#each decided as verdict (verdict.consistency)}
    {const shown = $derived(isComing(verdict) ? 'ok' : verdict.verdict)}
    <li class={shown}>
      <details>
        <summary>
          <VerdictMark verdict={shown} />
          <span class="name text-strong">{t(`consistencies.${verdict.consistency}`)}</span>
          <span class="word">
            {isComing(verdict) ? t('holdsSoFar') : t(`verdict.${shown}`)}
            {#if verdict.at !== null}
              <span class="tabular">
                {isComing(verdict)
                  ? t('brokenLater', { time: timeText(verdict.at) })
                  : t('brokenAt', { time: timeText(verdict.at) })}
              </span>
            {/if}
          </span>
        </summary>
        <div class="body v-stack">
          <p class="text-soft">{t(`meanings.${verdict.consistency}`)}</p>
          {#if verdict.story !== null}<p class="story">{name(verdict.story)}</p>{/if}
          {#if verdict.witness.length > 0}
            <h4 class="text-xs text-soft">{t('witness')}</h4>
            <div lang={currentLanguage()} style:display="contents">
              <Timeline
                timeline={drawWitness(verdict.witness, verdict.consistency === 'linearizable')}
                isList
                {onseek}
              />
            </div>
          {/if}
          {#if verdict.at !== null && onseek !== null}
            {const broken = $derived(verdict.at)}
            <button onclick={() => onseek(broken)}>{timeText(broken)}</button>
          {/if}
        </div>
      </details>
    </li>
  {/each}
  {#if open.length > 0}{@render folded('unknown', t('notDecided', { models: modelsText(open) }), open)}{/if}
  {#if untested.length > 0}
    {@render folded('vacuous', t('notTestedModels', { count: untested.length }), untested)}
  {/if}
</ul>

{#snippet folded(
  verdict: ConsistencyVerdict['verdict'],
  title: string,
  models: readonly ConsistencyVerdict[],
)}
  <li class={verdict}>
    <details>
      <summary>
        <VerdictMark {verdict} />
        <span class="name text-strong">{title}</span>
      </summary>
      <div class="body v-stack">
        {#each [...new Set(models.map(({ reason }) => reason))] as reason (reason)}
          <p>
            {t('openFor', { models: modelsText(models.filter((model) => model.reason === reason)), reason })}
          </p>
        {/each}
      </div>
    </details>
  </li>
{/snippet}

<style>
  li {
    border-bottom: 1px solid var(--line);
  }
  summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    min-height: 2.25rem;
    font-size: var(--text-s);
  }
  .word {
    margin-left: auto;
    font-weight: 700;
    text-align: right;
  }
  .word span {
    font-weight: 500;
  }
  .ok .word {
    color: var(--ok);
  }
  .violated .word {
    color: var(--fail);
  }
  .unknown .name {
    color: var(--info);
  }
  .vacuous .word {
    color: var(--ink-soft);
  }
  .body {
    padding: 0 0 var(--space-3) var(--space-5);
    font-size: var(--text-s);
  }
  .story {
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--fail);
    background: var(--fail-tint);
  }
  h4 {
    margin: 0;
  }
  button {
    justify-self: start;
    min-height: 2rem;
    padding: 0 var(--space-3);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
  }
</style>
