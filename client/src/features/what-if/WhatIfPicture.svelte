<script lang="ts">
  import type { Snippet } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import type { GestureLayout } from '../../diagrams/base/gesture-layout.ts';
  import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
  import SituationStrip from '../../diagrams/status/SituationStrip.svelte';
  import type { WhatIf } from './what-if.svelte.ts';
  import { whatIfWords as words } from './words.ts';

  /** What the teacher's last step did to the copy of the cluster. */
  type Props = { readonly run: WhatIf['run']; readonly overlay?: Snippet<[GestureLayout]> | undefined };
  const { run, overlay }: Props = $props();
</script>

{#if run === null}
  <p>{words.preparing}</p>
{:else}
  {@const { simulation, trace, since, situation } = run}
  <div class="what-if v-stack gap-1">
    <SituationStrip situation={accountOf(simulation, situation)} />
    <div class="box">
      <div class="cluster">
        <LiveStage {simulation} {trace} revision={run} staging={{ since }}>
          {#snippet children(layout)}{@render overlay?.(layout)}{/snippet}
        </LiveStage>
      </div>
    </div>
  </div>
{/if}

<style>
  .what-if {
    grid-template: minmax(3.9em, auto) minmax(0, 1fr) / minmax(0, 1fr);
    align-items: start;
    height: 100%;
  }
  .box,
  .cluster {
    height: 100%;
  }
  .box {
    container-type: size;
  }
  .cluster {
    font-size: clamp(0.75rem, min(2cqw, 4.4cqh), 3rem);
  }
</style>
