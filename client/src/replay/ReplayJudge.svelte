<script module lang="ts">
  /** Verdicts stay while one looks at another panel. */
  const kept = new WeakMap<ReplayRun, Judging>();

  function judgingOf(run: ReplayRun): Judging {
    const judging = kept.get(run) ?? new Judging(promisedIn(run.recording.entries));
    kept.set(run, judging);
    return judging;
  }
</script>

<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import { planOf } from '../../../shared/engine/engines.ts';
  import MakeLesson from '../editor/from-run/MakeLesson.svelte';
  import type { Move } from '../../../shared/sim/decision.ts';
  import { revealFor } from '../judge/fates.ts';
  import { Judging } from '../judge/judging.svelte.ts';
  import { promisedIn } from '../judge/promises.ts';
  import { recordingText } from '../judge/recording-text.ts';
  import { saveText } from '../judge/save.ts';
  import { judgeWords as words } from '../judge/words.ts';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import type { JudgedTab } from './tab.ts';
  import CompareSystems from '../judge/CompareSystems.svelte';
  import Button from '../ui/Button.svelte';
  import Files from '../report/Files.svelte';
  import JudgePanel from '../judge/JudgePanel.svelte';
  import DamageList from '../judge/DamageList.svelte';
  import Reveal from '../judge/Reveal.svelte';
  import WhatIf from '../judge/WhatIf.svelte';

  /** The judge of a recording: what he says of it, what would have been, and what to take along. */
  let { run, tab }: { readonly run: ReplayRun; readonly tab: JudgedTab } = $props();

  const { header, entries } = $derived(run.recording);
  const script = $derived({ header, entries, until: run.end });
  const judging = $derived(judgingOf(run));
  const judge = (): void => judging.judge(script);
  onMount(() => {
    if (judging.judged === null) judge();
  });
  onDestroy(() => judging.stop());

  function replay({ node, opened }: Move): void {
    run.playing = false;
    run.seenBy = node;
    run.seek(opened);
  }

  const revealed = $derived(
    run.seenBy === null || judging.judged === null
      ? null
      : revealFor(run.seenBy, judging.judged.operations, judging.judged.judgement, planOf(header).system),
  );
</script>

{#if tab === 'judge'}
  <JudgePanel {judging} at={run.at} end={run.end} onseek={(at) => run.seek(at)} onpromise={null}>
    {#snippet first()}
      {#if judging.judged?.findings !== undefined}
        <h3>{words.damage}</h3>
        <DamageList findings={judging.judged.findings} onreplay={replay} />
      {/if}
      {#if revealed !== null && run.seenBy !== null}
        <h3>{words.reveal(run.seenBy)}</h3>
        <Reveal node={run.seenBy} {revealed} onseek={(at) => run.seek(at)} />
      {/if}
    {/snippet}
  </JudgePanel>
{:else}
  <!-- A part that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section aria-label={words.title} tabindex="0">
    {#if tab === 'what-if'}
      <WhatIf {judging} {script} at={run.at} moments={run.moments} foldAt={(at) => run.foldAt(at)} />
      {#if judging.other !== null && judging.other.script !== null}
        {@const other = judging.other.script}
        <Button
          onclick={() => saveText(`${header.id}-what-if.jsonl`, 'application/x-ndjson', recordingText(other))}
        >
          {words.save}
        </Button>
      {/if}
    {:else if tab === 'compare'}
      <CompareSystems {judging} {script} />
    {:else if judging.judged !== null}
      <Files
        {script}
        judged={judging.judged}
        moments={run.moments}
        names={{}}
        record={() => Promise.resolve(run.recording)}
      />
      <div><MakeLesson load={() => Promise.resolve(run.recording)} /></div>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    align-content: start;
    gap: var(--space-3);
    min-height: 0;
    overflow: auto;
    overscroll-behavior: contain;
  }
</style>
