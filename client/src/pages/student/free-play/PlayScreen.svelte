<script lang="ts">
  import { OUTCOME_MARKS, outcomeOf } from '../../../../../shared/describe/outcome.ts';
  import { requestWords } from '../../../../../shared/describe/request-words.ts';
  import type { OperationRequest } from '../../../../../shared/sim/operation.ts';
  import { common } from '../../../text/common.ts';
  import Button from '../../../ui/Button.svelte';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';
  import { proposalForm } from '../cards.ts';
  import { isStoredElsewhere, keyValuesOf } from '../key-values.ts';
  import { lessonWords } from '../lesson/words.ts';
  import Notices from '../Notices.svelte';
  import OperationForm from '../OperationForm.svelte';
  import { outcomeSentence } from '../outcome-sentence.ts';
  import type { OwnNodeView } from '../own-node-view.ts';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import Sending from '../Sending.svelte';
  import type { StudentState } from '../student-state.svelte.ts';
  import HeardNodes from './HeardNodes.svelte';
  import LargeCopy from './LargeCopy.svelte';
  import { quickWrites } from './quick-requests.ts';
  import QuickButtons from './QuickButtons.svelte';
  import { playWords as words } from './words.ts';

  /** Free play on a phone: the node's copy, whom it hears, the last outcome and a few requests. */
  type Props = {
    readonly student: StudentState;
    readonly nodeView: OwnNodeView;
    readonly onnode: () => void;
  };
  let { student, nodeView, onnode }: Props = $props();

  const CATCH_UP_MS = 1000;
  const { seat, foreground, merging, canOperate, ended } = $derived(student);
  const { workload, system } = $derived(nodeView);
  const lookingAt = $derived(student.pastView.shown?.at ?? null);
  const merge = $derived(foreground === 'merge' ? merging.open : null);
  const copies = $derived(keyValuesOf(nodeView));
  const hasConflict = $derived(copies.some(({ values }) => values.length > 1));
  const writes = $derived(quickWrites(nodeView));
  const quickKey = $derived(writes[0]?.key);
  const pending = $derived(seat.pendingRequests.list.at(-1));
  const latest = $derived(nodeView.operations[0]);
  const isGone = $derived.by(() => {
    if (latest?.class !== 'ok' || (latest.kind !== 'write' && latest.kind !== 'add')) return false;
    // At first, this node may simply be behind the ones that confirmed the write.
    if (nodeView.now - (latest.returned ?? Infinity) < CATCH_UP_MS) return false;
    return (
      copies
        .find(({ key }) => key === latest.key)
        ?.values.flat()
        .includes(latest.value) === false
    );
  });
  const takesRequests = $derived(!ended && lookingAt === null && foreground === 'cluster');

  const send = (request: OperationRequest): void => seat.pendingRequests.press(request);
</script>

<main>
  {#if merge === null}<FreePlayQuestion {student} />{/if}
  <Notices {seat} {nodeView} code={student.code} {ended} {lookingAt} showsPace />
  {#if merge !== null}
    {#await proposalForm() then { default: ProposalForm }}
      {#key merge.number}<ProposalForm {student} {merge} />{/key}
    {:catch}
      <p role="alert">{common.loadFailed}</p>
    {/await}
  {:else}
    <div class="node">
      <LargeCopy {copies} isElsewhere={isStoredElsewhere(nodeView)} />
      {#if nodeView.up && !nodeView.paused && nodeView.peers.length > 0}<HeardNodes {nodeView} />{/if}
      <div class="outcome">
        {#if pending !== undefined}
          <Sending {pending} ondismiss={() => seat.pendingRequests.dismiss(pending.ref)} />
        {:else if latest !== undefined}
          {#if !isGone}<OutcomeMark outcome={OUTCOME_MARKS[outcomeOf(latest).kind]} size={24} />{/if}
          <p>
            <b>{outcomeSentence(latest)}</b>
            {isGone ? words.gone : latest.since || latest.reason || latest.error}
          </p>
        {:else if takesRequests && !hasConflict}
          <p>{words.hint}</p>
        {/if}
      </div>
      <div class="node" hidden={!takesRequests}>
        {#if hasConflict && merging.isReserved}
          <p class="reserved" role="status">{words.reserved}</p>
        {:else if quickKey !== undefined}
          <QuickButtons {writes} enabled={canOperate} onpress={send} />
        {:else}
          <OperationForm
            {workload}
            {system}
            node={nodeView.id}
            name={seat.summary?.name ?? ''}
            enabled={canOperate}
            onperform={send}
          />
        {/if}
      </div>
    </div>
    <footer>
      {#if takesRequests && quickKey !== undefined}
        <Button tone="primary" disabled={!canOperate} onclick={() => send({ kind: 'read', key: quickKey })}
          >{requestWords.read.verb}</Button
        >
      {/if}
      <Button tone="quiet" onclick={onnode}>{lessonWords.inside}</Button>
    </footer>
  {/if}
</main>

<style>
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-2);
    width: 100%;
    max-width: 36rem;
    margin: 0 auto;
    padding: var(--space-3) var(--space-3) env(safe-area-inset-bottom);
  }
  .node:not([hidden]) {
    display: contents;
  }
  .outcome {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 2.75rem;
    font-size: var(--text-s);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .outcome p {
    flex: 1;
  }
  .reserved {
    padding: var(--space-4);
    border-radius: var(--radius-m);
    background: var(--info-tint);
    color: var(--info);
    font-weight: 700;
    text-align: center;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    padding-bottom: var(--space-2);
  }
  footer > :global(*) {
    flex: 1 1 auto;
  }
</style>
