<script lang="ts">
  import type { Example, Report } from '#shared/challenges/report.ts';
  import { RULES } from '#shared/challenges/rules.ts';
  import { notesOf } from '#shared/challenges/notes.ts';
  import { describeStep } from '#shared/challenges/schedule.ts';
  import { recordingText } from '#shared/recording/recording-text.ts';
  import Timeline from '#client/src/diagrams/timeline/Timeline.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import { saveText } from '#client/src/ui/download.ts';
  import { playRun } from './run/chapters.ts';
  import RunPlayer from './run/RunPlayer.svelte';
  import { witnessOf } from './run/witness.ts';
  import { t as runText } from './run/messages.ts';
  import { t } from './messages.ts';

  /** A report's failing run, or the two runs of the proof, on the stage and as timelines. */
  const { report }: { readonly report: Report } = $props();

  /** In a narrower column, time runs down. Pixels. */
  const LANES_WIDTH_MIN = 500;

  const runs = $derived(
    report.examples.map((example) => {
      const { chapters, operations, unshownKeys } = playRun(example.schedule, example.recording);
      const witness = witnessOf(RULES[report.challenge], example, operations);
      return { example, chapters, witness, unshownKeys, notes: notesOf(example.recording) };
    }),
  );
  let width = $state(0);
  const isList = $derived(width / runs.length < LANES_WIDTH_MIN);
  const isPair = $derived(runs.length > 1);
  const hasPicture = $derived(runs.some(({ chapters }) => chapters.length > 0));
  const unshownKey = $derived(runs[0]?.unshownKeys[0]);

  function save({ recording }: Example, index: number): void {
    const name = `${report.challenge}${isPair ? `-${index + 1}` : ''}.jsonl`;
    saveText(name, 'application/jsonl', recordingText(recording));
  }
</script>

{#if hasPicture}
  <div><RunPlayer runs={runs.map(({ chapters }) => chapters)} /></div>
  {#if unshownKey !== undefined}
    <p class="text-xs text-soft">
      {t('noCopies', { call: `node.show({ ${unshownKey}: value })` })}
    </p>
  {/if}
{/if}
<div class="runs" bind:clientWidth={width}>
  {#each runs as { example, chapters, witness, notes }, index (index)}
    <div class="run v-stack contained">
      {#if witness !== null}
        <h3 class="text-m">{isPair ? runText('run', { number: index + 1 }) : t('witness')}</h3>
        {#if isPair}<p>{example.failure?.summary ?? t('rightByChance')}</p>{/if}
        <div class={{ lanes: !isList }} style:--lanes={witness.lanes.length + Number(witness.copy !== null)}>
          <Timeline timeline={witness} {isList} />
        </div>
      {/if}
      {#if notes.length > 0}
        <details open={witness === null}>
          <summary>{t('notes', { count: notes.length })}</summary>
          <ul translate="no" class="mono text-xs text-soft">
            {#each notes as note, i (i)}<li>{note}</li>{/each}
          </ul>
        </details>
      {/if}
      {#if chapters.length > 0}
        <details>
          <summary>{t('steps', { count: example.schedule.steps.length })}</summary>
          <ol>
            {#each example.schedule.steps as step, i (i)}<li>{describeStep(step)}</li>{/each}
          </ol>
        </details>
        <div><Button size="s" onclick={() => save(example, index)}>{t('saveRecording')}</Button></div>
      {/if}
    </div>
  {/each}
</div>

<style>
  div {
    --stage-height: clamp(17rem, 42vh, 30rem);
  }
  .runs {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20em), 1fr));
    align-items: start;
    gap: 0.75em;
  }
  .lanes {
    height: calc(6em + var(--lanes) * 3.5em);
  }
  li {
    white-space: pre-wrap;
  }
</style>
