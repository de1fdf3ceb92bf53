<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ContentOf } from '../content.ts';
  import PlotAxes from '../PlotAxes.svelte';
  import Marker from './Marker.svelte';
  import PlotPanel from './PlotPanel.svelte';
  import { t } from './messages.ts';

  /** The trade-off as the class played it: one panel for each round, all on the same scale. */
  const { content }: { readonly content: ContentOf<'plot'> } = $props();

  const { panels, labels } = $derived(content);
  const points = $derived(panels.flatMap(({ clusters, bots }) => [...clusters, ...bots]));
  const okMax = $derived(Math.max(1, ...panels.map(({ requests }) => requests)));
  const damageMax = $derived(Math.max(4, ...points.map(({ damage }) => damage)));
</script>

<div class="plot">
  <PlotAxes xLabel={labels.ok} yLabel={labels.damage}>
    <div class="panels">
      {#each panels as panel, i (i)}<PlotPanel {panel} {labels} {okMax} {damageMax} />{/each}
    </div>
  </PlotAxes>
  <ul>
    <li><Marker />{t('yourTeams', { count: Math.max(...panels.map(({ clusters }) => clusters.length)) })}</li>
    {#each panels[0]?.bots ?? [] as { label }, i (i)}
      <li>
        <Marker bot={i} /><span><LessonText text={label} inline /></span>
      </li>
    {/each}
  </ul>
</div>

<style>
  .plot {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.4em;
  }
  .panels {
    display: flex;
    justify-content: center;
    gap: 0.7em;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.2em 1.6em;
    font-weight: 600;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.5em;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .panels {
      flex-direction: column;
      gap: 0.3em;
      font-size: var(--type-xs);
    }
    ul {
      font-size: var(--type-s);
    }
  }
</style>
