<script lang="ts">
  import ResultView from '#client/src/diagrams/cluster/ResultView.svelte';
  import SmallMap from '#client/src/diagrams/map/SmallMap.svelte';
  import { t } from '../messages.ts';
  import type { RevealedCut } from './revealed-cut.ts';
  import Verdicts from './Verdicts.svelte';

  /** The cut that the headline is about, beside what it cost. The live cluster is whole again by now. */
  const { map, verdict }: RevealedCut = $props();
</script>

<ResultView>
  <section>
    <h2>{t('duringCut')}</h2>
    <div class={{ crowded: map.groups.length > 3 }}><SmallMap {map} isCaptioned /></div>
  </section>
  {#snippet aside()}
    <div class="verdict"><Verdicts verdicts={[verdict]} /></div>
  {/snippet}
</ResultView>

<style>
  section {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    place-items: center;
    height: 100%;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
    container-type: size;
  }
  h2 {
    padding-top: 0.6em;
    font-size: var(--type-l);
    font-weight: 800;
  }
  section div {
    font-size: 5.6cqw;
  }
  section .crowded {
    font-size: 3.8cqw;
  }
  .verdict {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    font-size: var(--type-l);
  }
</style>
