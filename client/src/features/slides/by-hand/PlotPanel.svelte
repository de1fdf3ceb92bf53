<script lang="ts">
  import type { RoundScore, ScoreLabels } from '#shared/teaching/decisions/decision-view.ts';
  import type { PlotPanel } from '#shared/teaching/slide.ts';
  import { teamName } from '#client/src/text/teams/team-names.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Marker from './Marker.svelte';
  import { spotsOf } from './spots.ts';
  import { t } from './messages.ts';

  type Props = {
    readonly panel: PlotPanel;
    readonly labels: ScoreLabels;
    readonly okMax: number;
    readonly damageMax: number;
  };
  const { panel, labels, okMax, damageMax }: Props = $props();

  const TICKS_MAX = 5;

  const description = $derived(
    [
      ...panel.clusters.map((score) => describePoint(teamName(score.cluster), score)),
      ...panel.bots.map((bot) => describePoint(bot.label, bot)),
    ].join(' '),
  );

  function describePoint(who: string, { ok, damage }: RoundScore): string {
    return t('point', { who, okLabel: labels.ok, ok, damageLabel: labels.damage, damage });
  }

  function ticks(max: number): number[] {
    const step = [1, 2, 5, 10, 20, 50].find((one) => max / one <= TICKS_MAX) ?? max;
    return Array.from({ length: Math.floor(max / step) + 1 }, (_, i) => i * step);
  }
  const x = (ok: number): string => `${(100 * ok) / okMax}%`;
  const y = (damage: number): string => `${(100 * damage) / damageMax}%`;
</script>

<div class="panel">
  <h3><LessonText text={panel.label} /></h3>
  <div class="area" role="img" aria-label={description}>
    {#each ticks(damageMax) as tick (tick)}
      <div class="rule" style:bottom={y(tick)}><span class="tabular text-soft text-strong">{tick}</span></div>
    {/each}
    {#each ticks(okMax) as tick (tick)}
      <span class="tick tabular text-soft text-strong" style:left={x(tick)}>
        {tick}
      </span>
    {/each}
    <div class="point ideal" style:left={x(panel.requests)} style:bottom={y(0)}>
      ★<small>{t('ideal')}</small>
    </div>
    {#each panel.bots as bot, i (i)}
      <div class="point" style:left={x(bot.ok)} style:bottom={y(bot.damage)}>
        <Marker bot={i} />
      </div>
    {/each}
    {#each spotsOf(panel.clusters, okMax) as { ok, damage, text }, i (i)}
      <div class="point" style:left={x(ok)} style:bottom={y(damage)}><Marker {text} /></div>
    {/each}
  </div>
</div>

<style>
  .panel {
    display: grid;
    flex: 1;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    min-width: 0;
    padding-top: 0.4em;
    border: 1px solid var(--line);
    border-radius: 0.7em;
    background: var(--surface);
  }
  h3 {
    font-size: 1em;
    font-weight: 750;
    text-align: center;
  }
  .area {
    position: relative;
    margin: 1.5em 2em 2.9em 2.3em;
  }
  .area > * {
    position: absolute;
  }
  .rule {
    inset-inline: 0;
    border-top: 1px solid var(--line);
  }
  .rule span,
  .tick {
    font-size: var(--type-m);
  }
  .rule span {
    position: absolute;
    right: calc(100% + 1em);
    translate: 0 -50%;
    white-space: nowrap;
  }
  .tick {
    top: calc(100% + 1.15em);
    translate: -50% 0;
    white-space: nowrap;
  }
  .point {
    translate: -50% 50%;
  }
  .ideal {
    color: var(--ok);
    font-size: var(--type-xl);
    line-height: 1;
  }
  small {
    position: absolute;
    bottom: 130%;
    left: 50%;
    font-size: 0.67em;
    font-weight: 700;
    translate: -50% 0;
    white-space: nowrap;
  }
</style>
