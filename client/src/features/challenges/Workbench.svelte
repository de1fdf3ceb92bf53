<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { RULES, type ChallengeId } from '../../../../shared/challenges/rules.ts';
  import { TASKS } from '../../../../shared/challenges/tasks.ts';
  import { announce } from '../../ui/announce.svelte.ts';
  import type { Draft } from './draft.svelte.ts';
  import ProgramPanel from './ProgramPanel.svelte';
  import ResultCard from './ResultCard.svelte';
  import TaskCard from './TaskCard.svelte';
  import { Tester } from './tester.svelte.ts';
  import { challengeWords as words } from './words.ts';

  /** One challenge: its task, the editor and the latest result. Create a new one for another challenge. */
  type Props = {
    readonly challenge: ChallengeId;
    readonly draft: Draft;
    readonly ontest?: (source: string) => void;
    /** The page's header. */
    readonly children: Snippet;
  };
  const { challenge, draft, ontest, children }: Props = $props();

  const tester = new Tester(untrack(() => challenge));
  const task = $derived(TASKS[challenge]);
  const { result } = $derived(tester);
  let isTaskOpen = $state(true);
  onDestroy(() => tester.cancel());

  async function test(): Promise<void> {
    const { source } = draft;
    ontest?.(source);
    const report = await tester.test(source);
    if (report === null) return;
    isTaskOpen = false;
    announce(`${words.verdicts[report.verdict]}. ${report.summary}`);
    draft.recordTest(source, report.verdict);
  }
</script>

<svelte:window
  onstorage={() => draft.reload()}
  onbeforeunload={(event) => draft.isUnstored && event.preventDefault()}
/>

<div class="page">
  <header>{@render children()}</header>
  <main class={{ pair: RULES[challenge].test === 'proof' }}>
    <details class="card" bind:open={isTaskOpen}>
      <summary
        ><h1>{task.title}</h1>
        <span>{words.taskAndHints}</span></summary
      >
      <TaskCard {task} />
    </details>
    <div class="program"><ProgramPanel {challenge} {draft} {tester} ontest={() => void test()} /></div>
    {#if result !== null}
      {#key result}
        <ResultCard report={result.report} isOutdated={result.source !== draft.source} />
      {/key}
    {/if}
  </main>
</div>

<style>
  .page {
    max-width: 110rem;
    margin: 0 auto;
    padding: var(--space-2) var(--space-4) var(--space-4);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-4);
    margin-bottom: var(--space-2);
  }
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--space-3);
  }
  details {
    padding-block: var(--space-2);
  }
  details[open] {
    padding-bottom: var(--space-4);
  }
  details[open] summary {
    margin-bottom: var(--space-2);
  }
  h1 {
    display: inline;
    font-size: var(--text-l);
  }
  summary span {
    display: inline-block;
    margin-left: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .program {
    height: 70vh;
  }
  @media (min-width: 60rem) {
    main {
      grid-template: auto 1fr / minmax(0, 5fr) minmax(0, 6fr);
    }
    .pair {
      grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    }
    .program {
      position: sticky;
      top: var(--space-3);
      grid-area: 1 / 1 / 3;
      height: calc(100vh - 5rem);
    }
  }
</style>
