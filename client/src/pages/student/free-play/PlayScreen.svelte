<script lang="ts">
  import { requestWords } from '../../../../../shared/describe/request-words.ts';
  import type { OperationRequest } from '../../../../../shared/sim/operation.ts';
  import { t as common } from '../../../text/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import { guardTaps } from '../../../ui/tap-guard.ts';
  import { proposalForm } from '../node/cards.ts';
  import { isStoredElsewhere, keyValuesOf } from '../node/copy/key-values.ts';
  import type { ScreenProps } from '../modes/mode.ts';
  import NextAct from '../frame/NextAct.svelte';
  import Notices from '../frame/Notices.svelte';
  import OperationForm from '../requests/OperationForm.svelte';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import NodeOverview from '../node/overview/NodeOverview.svelte';
  import NodeCopy from '../node/copy/NodeCopy.svelte';
  import LostWrites from './LostWrites.svelte';
  import LatestRequest from './LatestRequest.svelte';
  import { t as playText } from './messages.ts';
  import { quickWrites } from './quick-requests.ts';
  import QuickButtons from './QuickButtons.svelte';

  /** Free play on a phone: the node's copy, the node at work, the last outcome and a few requests. */
  let { student, nodeView, onnode }: ScreenProps = $props();

  const { seat, foreground, merging, canOperate, ended } = $derived(student);
  const { workload, system } = $derived(nodeView);
  const lookingAt = $derived(student.pastView.shown?.at ?? null);
  const merge = $derived(foreground === 'merge' ? merging.open : null);
  const copies = $derived(keyValuesOf(nodeView));
  const hasConflict = $derived(copies.some(({ values }) => values.length > 1));
  const writes = $derived(quickWrites(nodeView));
  const quickKey = $derived(writes[0]?.key);
  const notices = $derived(seat.fates.filter((notice) => seat.pendingRequests.sent.has(notice)));
  const lost = $derived(notices.filter((notice) => notice.fate === 'lost' && !seat.seenLosses.has(notice)));
  const takesRequests = $derived(!ended && lookingAt === null && foreground === 'cluster');

  const send = (request: OperationRequest): void => seat.pendingRequests.press(request);
</script>

{#if seat.changedAct && !student.ended}<NextAct {nodeView} onseen={() => seat.seeAct()} />{/if}
<main use:guardTaps={`${seat.changedAct} ${foreground}`}>
  {#if merge === null}<FreePlayQuestion {student} />{/if}
  <Notices {seat} {nodeView} code={student.code} {ended} {lookingAt} showsPace />
  {#if merge !== null}
    {#await proposalForm() then { default: ProposalForm }}
      {#key merge.number}<ProposalForm {student} {merge} />{/key}
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  {:else if lost.length > 0 && takesRequests}
    <LostWrites {lost} ondismiss={() => lost.forEach((notice) => seat.seenLosses.add(notice))} />
  {:else}
    <div class="node">
      <NodeCopy {copies} isElsewhere={isStoredElsewhere(nodeView)} canRead />
      <NodeOverview {nodeView} />
      <LatestRequest
        requests={seat.pendingRequests}
        operations={nodeView.operations}
        now={seat.clock.now}
        notice={lookingAt === null ? notices.at(-1) : undefined}
        showsHint={takesRequests && !hasConflict}
      />
      <div class="node" hidden={!takesRequests}>
        {#if hasConflict && merging.isReserved}
          <p class="reserved tint-info text-info" role="status">{playText('reserved')}</p>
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
    <footer class="h-wrap" use:guardTaps>
      {#if takesRequests && quickKey !== undefined}
        <Button tone="primary" disabled={!canOperate} onclick={() => send({ kind: 'read', key: quickKey })}
          >{requestWords.read.verb}</Button
        >
      {/if}
      <Button tone="quiet" onclick={onnode}>{playText('inside')}</Button>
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
  .reserved {
    padding: var(--space-4);
    border-radius: var(--radius-m);
    font-weight: 700;
    text-align: center;
  }
  footer {
    padding-bottom: var(--space-2);
  }
  footer > :global(*) {
    flex: 1 1 auto;
  }
</style>
