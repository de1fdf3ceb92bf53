<script module lang="ts">
  /** Verdicts stay while one looks at another panel. */
  const cached = new WeakMap<ReplayRun, Analysis>();

  function analysisOf(run: ReplayRun): Analysis {
    const analysis = cached.get(run) ?? new Analysis(promisedIn(run.recording.entries));
    cached.set(run, analysis);
    return analysis;
  }
</script>

<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import { planOf } from '#shared/engine/engines.ts';
  import MakeLesson from '../../features/lesson-from-run/MakeLesson.svelte';
  import type { AppliedDecision } from '#shared/sim/decision.ts';
  import { revealFor } from '../../features/analysis/reveal.ts';
  import { Analysis } from '../../features/analysis/analysis.svelte.ts';
  import { promisedIn } from '#shared/analysis/targets.ts';
  import { recordingText } from '#shared/recording/recording-text.ts';
  import { useReader } from '../../features/analysis/reader.ts';
  import { canvasNamer } from '../../text/canvas-names.ts';
  import { saveText } from '../../ui/download.ts';
  import { judgeWords as words } from '../../features/analysis/words.ts';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import type { AnalysisTab } from './tab.ts';
  import CompareSystems from '../../features/analysis/CompareSystems.svelte';
  import Button from '../../ui/Button.svelte';
  import Files from '../../features/report/Files.svelte';
  import JudgePanel from '../../features/analysis/JudgePanel.svelte';
  import DamageList from '../../features/analysis/DamageList.svelte';
  import Reveal from '../../features/analysis/Reveal.svelte';
  import WhatIf from '../../features/analysis/WhatIf.svelte';

  /** The judge of a recording: what he says of it, what would have been, and what to take along. */
  let {
    run,
    tab,
    isStored,
  }: { readonly run: ReplayRun; readonly tab: AnalysisTab; readonly isStored: boolean } = $props();

  const { header, entries } = $derived(run.recording);
  const reader = useReader();
  const script = $derived({ header, entries, until: run.end });
  const analysis = $derived(analysisOf(run));
  const judge = (): void => analysis.judge(script);
  onMount(() => {
    if (analysis.analysed === null) judge();
  });
  onDestroy(() => analysis.stop());
  $effect(() => {
    run.comparison = tab === 'what-if' ? (analysis.other?.comparison ?? null) : null;
    return () => (run.comparison = null);
  });

  function replay({ node, opened }: AppliedDecision): void {
    run.playing = false;
    run.seenBy = node;
    run.seek(opened);
  }

  const revealed = $derived(
    run.seenBy === null || analysis.analysed === null
      ? null
      : revealFor(
          run.seenBy,
          analysis.analysed.operations,
          analysis.analysed.judgement,
          planOf(header).system,
        ),
  );
</script>

{#if tab === 'judge'}
  <JudgePanel {analysis} at={run.at} end={run.end} onseek={(at) => run.seek(at)} ontargets={null}>
    {#snippet first()}
      {#if analysis.analysed?.findings !== undefined}
        <h3>{words.damage}</h3>
        <DamageList findings={analysis.analysed.findings} onreplay={replay} />
      {/if}
      {#if revealed !== null && run.seenBy !== null}
        <h3>{words.reveal(run.seenBy)}</h3>
        <Reveal
          node={run.seenBy}
          {revealed}
          name={canvasNamer(analysis.analysed?.operations ?? [], reader().painter)}
          onseek={(at) => run.seek(at)}
        />
      {/if}
    {/snippet}
  </JudgePanel>
{:else}
  <!-- A part that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section class="v-stack gap-3" aria-label={words.title} tabindex="0">
    {#if tab === 'what-if'}
      <WhatIf
        {analysis}
        {script}
        at={run.at}
        moments={run.moments}
        simulationAt={(at) => run.simulationAt(at)}
      />
      {#if analysis.other !== null && analysis.other.script !== null}
        {@const other = analysis.other.script}
        <Button
          onclick={() => saveText(`${header.id}-what-if.jsonl`, 'application/x-ndjson', recordingText(other))}
        >
          {words.save}
        </Button>
      {/if}
    {:else if tab === 'compare'}
      <CompareSystems {analysis} {script} />
    {:else if analysis.analysed !== null}
      <Files
        {script}
        analysed={analysis.analysed}
        {isStored}
        names={{}}
        record={() => Promise.resolve(run.recording)}
      />
      {#if !planOf(header).system.isExternal}
        <div><MakeLesson load={() => Promise.resolve(run.recording)} /></div>
      {/if}
    {/if}
  </section>
{/if}

<style>
  section {
    align-content: start;
    min-height: 0;
    overflow: auto;
    overscroll-behavior: contain;
  }
</style>
