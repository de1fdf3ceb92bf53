<script lang="ts">
  import type { Snippet } from 'svelte';
  import { planOf } from '#shared/engine/engines.ts';
  import { useReader } from '../../features/analysis/reader.ts';
  import { canvasNamer } from '../../text/canvas-names.ts';
  import { judgeWords } from '../../features/analysis/words.ts';
  import { replayWords as words } from './words.ts';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import Segmented from '../../ui/Segmented.svelte';
  import ChapterList from './ChapterList.svelte';
  import KnowledgePanel from './KnowledgePanel.svelte';
  import MomentList from './MomentList.svelte';
  import OperationTable from './OperationTable.svelte';
  import { isAnalysisTab, type AnalysisTab, type Tab } from './tab.ts';

  /** The node whose view is shown, its knowledge, and the run in words. */
  type Props = {
    readonly run: ReplayRun;
    tab: Tab;
    beside: boolean;
    /** The judge, where there is one. */
    readonly judge?: Snippet<[AnalysisTab]> | undefined;
  };
  let { run, tab = $bindable(), beside = $bindable(), judge }: Props = $props();

  const reader = useReader();
  const nodes = $derived(run.recording.header.nodes);
  const changedRunTabs = [
    { value: 'what-if' as const, label: judgeWords.whatIf },
    { value: 'compare' as const, label: judgeWords.compare },
  ];
  const tabs = $derived([
    { value: 'story' as const, label: words.story },
    { value: 'moments' as const, label: words.moments },
    { value: 'operations' as const, label: words.operations },
    ...(judge === undefined
      ? []
      : [
          { value: 'judge' as const, label: judgeWords.title },
          ...(planOf(run.recording.header).system.isExternal ? [] : changedRunTabs),
          { value: 'report' as const, label: judgeWords.files },
        ]),
  ]);
</script>

<aside>
  <div class="choice">
    <label class="h-stack text-strong">
      <span>{words.seenBy}</span>
      <select bind:value={run.seenBy}>
        <option value={null}>{words.truth}</option>
        {#each nodes as node (node)}<option value={node}
            >{node === reader().node ? words.ownNode(node) : node}</option
          >{/each}
      </select>
    </label>
    {#if run.seenBy !== null}
      <label class="beside h-stack text-strong"
        ><input type="checkbox" bind:checked={beside} /> {words.beside}</label
      >
    {/if}
  </div>
  {#if run.knowledge !== null}<KnowledgePanel
      knowledge={run.knowledge}
      name={canvasNamer(run.operations, reader().painter)}
    />{/if}
  <Segmented label={words.panels} hideLabel compact options={tabs} bind:value={tab} />
  {#if tab === 'story'}
    <ChapterList {run} />
  {:else if tab === 'moments'}
    <MomentList moments={run.moments} at={run.at} onseek={(at) => run.seek(at)} />
  {:else if isAnalysisTab(tab)}
    {@render judge?.(tab)}
  {:else}
    <OperationTable operations={run.operations} node={run.seenBy} />
  {/if}
</aside>

<style>
  aside {
    --behind: var(--ground);
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
    min-height: 0;
    min-width: 0;
  }
  aside > :global(section:last-child) {
    flex: 1 1 8rem;
  }
  aside > :global(section.card) {
    flex: 0 1 auto;
    max-height: 55%;
    overflow: auto;
  }
  .choice select {
    flex: 1;
    min-height: var(--target);
    border-radius: var(--radius-m);
  }
  .beside {
    min-height: 2.25rem;
    font-size: var(--text-s);
  }
  @media (max-width: 900px) {
    aside > :global(section:last-child) {
      max-height: 24rem;
    }
  }
</style>
