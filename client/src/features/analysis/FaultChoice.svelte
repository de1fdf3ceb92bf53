<script lang="ts">
  import { moveOf } from '#shared/analysis/trace-damage.ts';
  import type { AppliedDecision } from '#shared/sim/decision.ts';
  import type { Entry } from '#shared/engine/command.ts';
  import type { Change } from '#shared/recording/what-if.ts';
  import { judgeWords as words } from './words.ts';
  import { describeCommand } from '../../text/commands.ts';

  /** The faults of a recording: each can be left out, or come at another time; one that stands already can end. */
  type Props = {
    readonly entries: readonly Entry[];
    readonly moves?: readonly AppliedDecision[];
    readonly end: number;
    change: Change;
  };
  let { entries, moves = [], end, change = $bindable() }: Props = $props();

  function timeOf({ seq, at }: Entry): number {
    return change.moved.find((other) => other.seq === seq)?.at ?? at;
  }

  function leaveOut(seq: number, isOut: boolean): void {
    const without = change.without.filter((other) => other !== seq);
    change = { ...change, without: isOut ? [...without, seq] : without };
  }

  function reschedule({ seq, at: recorded }: Entry, seconds: number): void {
    if (Number.isNaN(seconds)) return;
    const at = Math.min(end, Math.max(change.from, Math.round(seconds * 1000)));
    const moved = change.moved.filter((other) => other.seq !== seq);
    change = { ...change, moved: at === recorded ? moved : [...moved, { seq, at }] };
  }
</script>

<ul>
  {#each entries as entry (entry.seq)}
    {@const move = moveOf(entry, moves)}
    {@const text = move === undefined ? describeCommand(entry.command) : words.choiceAt(move)}
    {@const isOut = change.without.includes(entry.seq)}
    <li class={['h-stack', { out: isOut }]}>
      <label class="h-stack">
        <input
          type="checkbox"
          checked={isOut}
          onchange={({ currentTarget }) => leaveOut(entry.seq, currentTarget.checked)}
        />
        <span>{entry.at < change.from ? words.endsThen(text) : text}</span>
      </label>
      {#if entry.at >= change.from && entry.command.kind !== 'decide'}<input
          type="number"
          min={change.from / 1000}
          max={end / 1000}
          step="0.1"
          disabled={isOut}
          aria-label={words.faultTime(text)}
          value={timeOf(entry) / 1000}
          onchange={({ currentTarget }) => reschedule(entry, currentTarget.valueAsNumber)}
        />
        <span>s</span>{/if}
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
