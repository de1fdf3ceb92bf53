<script lang="ts">
  import { moveOf } from '#shared/analysis/trace-damage.ts';
  import type { AppliedDecision } from '#shared/sim/decision.ts';
  import type { Entry } from '#shared/engine/command.ts';
  import type { Edit } from '#shared/what-if/edit.ts';
  import { t as analysisText } from '../analysis/messages.ts';
  import { describeCommand } from '#client/src/text/commands.ts';
  import { moveText } from '#client/src/text/decisions.ts';
  import { clockTime } from '#client/src/text/format.ts';

  /** The faults of a recording: each can be left out, or come at another time; one that stands already can end. */
  type Props = {
    readonly entries: readonly Entry[];
    readonly moves?: readonly AppliedDecision[];
    readonly edits: readonly Edit[];
    /** The times between which the changed run may differ, in virtual milliseconds. */
    readonly from: number;
    readonly end: number;
    /** A null `edit` restores the entry. */
    readonly onchange: (seq: number, edit: Edit | null) => void;
  };
  const { entries, moves = [], edits, from, end, onchange }: Props = $props();

  function leaveOut({ seq, at }: Entry, isOut: boolean): void {
    const edit: Edit = at < from ? { kind: 'end', at: from, seq } : { kind: 'omit', seq };
    onchange(seq, isOut ? edit : null);
  }

  function reschedule({ seq, at: recorded }: Entry, seconds: number): void {
    if (Number.isNaN(seconds)) return;
    const at = Math.min(end, Math.max(from, Math.round(seconds * 1000)));
    onchange(seq, at === recorded ? null : { kind: 'move', at, seq });
  }
</script>

<ul>
  {#each entries as entry (entry.seq)}
    {const move = $derived(moveOf(entry, moves))}
    {const text = $derived(
      move === undefined ? describeCommand(entry.command) : `${clockTime(move.opened)} ${moveText(move)}`,
    )}
    {const edit = $derived(edits.findLast((one) => 'seq' in one && one.seq === entry.seq))}
    {const isOut = $derived(edit !== undefined && edit.kind !== 'move')}
    <li class={['h-stack', { out: isOut }]}>
      <label class="h-stack">
        <input
          type="checkbox"
          checked={isOut}
          onchange={({ currentTarget }) => leaveOut(entry, currentTarget.checked)}
        />
        <span>{entry.at < from ? analysisText('endsThen', { fault: text }) : text}</span>
      </label>
      {#if entry.at >= from && entry.command.kind !== 'decide'}
        <input
          type="number"
          min={from / 1000}
          max={end / 1000}
          step="0.1"
          disabled={isOut}
          aria-label={analysisText('faultTime', { fault: text })}
          value={(edit?.kind === 'move' ? edit.at : entry.at) / 1000}
          onchange={({ currentTarget }) => reschedule(entry, currentTarget.valueAsNumber)}
        />
        <span>s</span>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    max-height: 14rem;
    overflow: auto;
  }
  li,
  label {
    min-height: 2.25rem;
  }
  label {
    flex: 1;
  }
  .out label span {
    text-decoration: line-through;
    color: var(--ink-soft);
  }
  input[type='number'] {
    width: 5.5rem;
    min-height: 2rem;
    padding: 0 var(--space-1);
  }
</style>
