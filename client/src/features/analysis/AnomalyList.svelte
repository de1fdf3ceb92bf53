<script lang="ts">
  import type { CoverageGap } from '#shared/analysis/coverage.ts';
  import type { RunAnomaly } from '#shared/analysis/judge.ts';
  import Timeline from '#client/src/diagrams/timeline/Timeline.svelte';
  import type { CanvasNamer } from '#client/src/text/canvas-names.ts';
  import { t } from './messages.ts';
  import type { DrawWitness } from './witness.ts';
  import { noAnomaliesText, timeText } from './analysis-text.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';

  /** Anomalies by the names that people have for them, in the order of time. */
  type Props = {
    readonly anomalies: readonly RunAnomaly[];
    readonly gap: CoverageGap | null;
    readonly name: CanvasNamer;
    readonly drawWitness: DrawWitness;
    readonly onseek: ((at: number) => void) | null;
  };
  let { anomalies, gap, name, drawWitness, onseek }: Props = $props();
</script>

{#if anomalies.length === 0}
  <p class="text-s">{noAnomaliesText(gap)}</p>
{:else}
  <ul class="text-s">
    {#each anomalies as anomaly, index (index)}
      <li>
        <details>
          <summary class="break-anywhere">
            <span class="tabular">{timeText(anomaly.at)}</span>
            <strong>{t(`anomaly.${anomaly.kind}`)}</strong>
            <span>{name(anomaly.story)}</span>
          </summary>
          {#if anomaly.operations.length > 0}
            <div lang={currentLanguage()} style:display="contents">
              <Timeline timeline={drawWitness(anomaly.operations, false)} isList {onseek} />
            </div>
          {/if}
        </details>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    padding: var(--space-1) 0;
    border-bottom: 1px solid var(--line);
  }
  strong {
    margin: 0 var(--space-1);
    color: var(--fail);
  }
  details[open] summary {
    margin-bottom: var(--space-1);
  }
</style>
