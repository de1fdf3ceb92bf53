<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import { consoleWords } from '../words.ts';
  import { listWords } from '../operations/words.ts';
  import { judgeWords } from '../../../features/analysis/words.ts';
  import { momentWords } from '../../../text/moments.ts';
  import FaultPanel from '../faults/FaultPanel.svelte';
  import OperationList from '../operations/OperationList.svelte';
  import GroupsPanel from '../groups/GroupsPanel.svelte';
  import ConsoleJudge from './ConsoleJudge.svelte';
  import Inspector from '../node/Inspector.svelte';
  import MomentsPanel from './MomentsPanel.svelte';
  import Roster from '../people/Roster.svelte';
  import Totals from '../operations/Totals.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import type { Panel } from '../state/panels.svelte.ts';
  import Tabs from './Tabs.svelte';

  /** The picture and the panels: three columns on a wide screen, one panel at a time on a narrow one. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly narrow: boolean;
    readonly picture: Snippet;
    firstGroup?: HTMLInputElement | undefined;
  };
  let { clusterConsole, narrow, picture, firstGroup = $bindable() }: Props = $props();

  const words = consoleWords.tabs;
  const panels = $derived(clusterConsole.classroom.panels);
  const people = $derived({
    value: 'people' as const,
    label: words.people,
    count: clusterConsole.attendance.here,
  });
  const groups = { value: 'groups' as const, label: words.groups };
  const faults = $derived({
    value: 'faults' as const,
    label: words.faults,
    count: clusterConsole.faults.length,
    alarm: true,
  });
  const node = $derived({
    value: 'node' as const,
    label: words.node(clusterConsole.selected),
  });
  const moments = { value: 'moments' as const, label: momentWords.title };
  const judge = { value: 'judge' as const, label: judgeWords.title };
  const operations = { value: 'operations' as const, label: words.operations };
</script>

{#snippet panel(which: Panel)}
  {#if which === 'people'}
    <Roster {clusterConsole} />
  {:else if which === 'groups'}
    <GroupsPanel {clusterConsole} />
  {:else if which === 'faults'}
    <FaultPanel {clusterConsole} bind:first={firstGroup} />
  {:else if which === 'node'}
    <Inspector {clusterConsole} />
  {:else if which === 'judge'}
    <ConsoleJudge {clusterConsole} />
  {:else if which === 'moments'}
    <MomentsPanel {clusterConsole} />
  {:else}
    <Totals sides={clusterConsole.tallies} since={clusterConsole.talliedSince} />
    <OperationList
      operations={clusterConsole.operations}
      onselect={(chosen: NodeId) => clusterConsole.select(chosen)}
    />
  {/if}
{/snippet}

{#if narrow}
  <div class="narrow">
    <div class={['picture', { lines: panels.stage === 'diagram' }]}>{@render picture()}</div>
    <div class="column">
      <Tabs
        label={words.label}
        panel="panel"
        tabs={[faults, node, moments, judge, people, groups, operations]}
        value={panels.shown}
        onchange={(value: Panel) => panels.show(value)}
      />
      <div class="panel" id="panel" role="tabpanel" tabindex="0" aria-labelledby="panel-{panels.shown}">
        {@render panel(panels.shown)}
      </div>
    </div>
  </div>
{:else}
  <div class="wide">
    <div class="column">
      <Tabs
        label={words.left}
        panel="left"
        tabs={[people, groups]}
        value={panels.left}
        onchange={(value: Panel) => panels.show(value)}
      />
      <div class="panel" id="left" role="tabpanel" tabindex="0" aria-labelledby="left-{panels.left}">
        {@render panel(panels.left)}
      </div>
    </div>
    <div class={['centre', { timed: panels.stage === 'diagram' }]}>
      {@render picture()}
      <section class="column operations" aria-labelledby="operations-title">
        <header>
          <h2 id="operations-title">{listWords.title}</h2>
          <Totals sides={clusterConsole.tallies} since={clusterConsole.talliedSince} />
        </header>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="panel" tabindex="0" role="group" aria-labelledby="operations-title">
          <OperationList
            operations={clusterConsole.operations}
            onselect={(chosen: NodeId) => clusterConsole.select(chosen)}
          />
        </div>
      </section>
    </div>
    <div class="column">
      <Tabs
        label={words.right}
        panel="right"
        tabs={[faults, node, moments, judge]}
        value={panels.right}
        onchange={(value: Panel) => panels.show(value)}
      />
      <div class="panel" id="right" role="tabpanel" tabindex="0" aria-labelledby="right-{panels.right}">
        {@render panel(panels.right)}
      </div>
    </div>
  </div>
{/if}

<style>
  .wide {
    display: grid;
    grid-template-columns: minmax(16rem, 19rem) minmax(0, 1fr) minmax(19rem, 23rem);
    gap: var(--space-3);
    min-height: 0;
  }
  .centre {
    display: grid;
    grid-template-rows: minmax(0, 1fr) minmax(7.5rem, 28%);
    gap: var(--space-3);
    min-height: 0;
  }
  /** The space-time diagram needs the height more than the list does. */
  .timed {
    grid-template-rows: minmax(0, 1fr) minmax(5.25rem, 14%);
  }
  .column {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    overflow: hidden;
  }
  .panel {
    /* Contains absolutely positioned screen-reader text, which would otherwise lengthen the page. */
    position: relative;
    flex: 1;
    min-height: 0;
    padding: var(--space-3);
    overflow-y: auto;
    overscroll-behavior: contain;
  }
  .panel:focus-visible {
    outline-offset: -3px;
  }
  .operations header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-4);
    padding: var(--space-2) var(--space-3) 0;
  }
  .operations .panel {
    padding-top: var(--space-1);
  }
  h2 {
    font-size: var(--text-s);
  }
  .narrow {
    display: grid;
    gap: var(--space-2);
  }
  .narrow .picture {
    height: 44vh;
    min-height: 17rem;
  }
  .narrow .lines {
    height: 70vh;
    min-height: 32rem;
  }
</style>
