<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { ServiceTargets } from '../../../../../shared/checker/scorecard.ts';
  import { promiseOf } from '../../../features/analysis/targets.ts';
  import { judgeWords as words } from '../../../features/analysis/words.ts';
  import { momentsOf } from '../../../moments/key-moments.ts';
  import { fetchRecording } from '../../../net/recordings.ts';
  import type { Desk } from '../state/desk.svelte.ts';
  import Files from '../../../features/report/Files.svelte';
  import Button from '../../../ui/Button.svelte';
  import Refused from './Refused.svelte';
  import JudgePanel from '../../../features/analysis/JudgePanel.svelte';

  /** The judge while a class goes on: told what is new every few seconds, as long as somebody looks. */
  let { desk }: { readonly desk: Desk } = $props();

  /** Real milliseconds. */
  const JUDGE_EVERY = 2000;
  const { analysis, since, backfill } = $derived(desk.judge);
  const entries = $derived(backfill.entriesWith(desk.watch.entries));

  function judge(inFull: boolean): void {
    if (desk.watch.simulation !== null) desk.judge.judge(desk.watch.simulation, inFull);
  }

  function promise(targets: ServiceTargets): void {
    void desk.commands.give('promise', { kind: 'promise', ...promiseOf(targets) });
  }

  $effect(() => {
    if (since !== null) untrack(() => desk.backfill());
  });
  onMount(() => {
    judge(false);
    const timer = setInterval(() => judge(false), JUDGE_EVERY);
    return () => {
      clearInterval(timer);
      desk.judge.stop();
    };
  });
</script>

{#if analysis === null}
  <p>{words.waiting}</p>
{:else}
  <JudgePanel {analysis} at={desk.watch.now} end={desk.watch.now} onseek={null} onpromise={promise}>
    {#snippet first()}
      <p class="models">
        <Button onclick={() => judge(true)}>{words.askAll}</Button>
        <span>{words.asOf(analysis.analysed?.asOf ?? null)}</span>
      </p>
      {#if since !== null && backfill.recalled === null}
        <p class="models">
          {#if backfill.share === null}
            <span>{words.seenSince(since)}</span>
            <Button onclick={() => desk.backfill()}>{words.backfill}</Button>
          {:else}
            <span>{words.recollecting(Math.floor(backfill.share * 100))}</span>
          {/if}
        </p>
      {/if}
      <Refused commands={desk.commands} control="promise" />
    {/snippet}
    {#if analysis.analysed !== null && desk.watch.simulation !== null}
      {@const { header } = desk.watch.simulation}
      <h3>{words.files}</h3>
      <Files
        script={{ header, entries, until: desk.watch.now }}
        analysed={analysis.analysed}
        moments={momentsOf(entries)}
        names={desk.names}
        question={desk.classroom.question}
        record={() => fetchRecording(header.id)}
      />
    {/if}
  </JudgePanel>
{/if}

<style>
  .models {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
</style>
