<script lang="ts">
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import type { InstructorCommand } from '../../../../../shared/wire/watch.ts';
  import { nodeFaultWords as words } from './words.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import ClockForm from './ClockForm.svelte';
  import Presets from '../controls/Presets.svelte';
  import Refused from '../shell/Refused.svelte';

  /** Faults of one machine: crash, pause, isolation, and its clock. */
  type Props = { readonly clusterConsole: ClusterConsole; readonly node: NodeId };
  let { clusterConsole, node }: Props = $props();

  const machine = $derived(clusterConsole.roster.find((row) => row.node === node)?.machine ?? 'up');
  const control = $derived(`node ${node}`);

  const commands = $derived({
    restart: { kind: 'restart', node },
    crash: { kind: 'crash', node, disk: 'kept' },
    crashLost: { kind: 'crash', node, disk: 'lost' },
    pause: { kind: 'pause', node },
    resume: { kind: 'resume', node },
    isolate: { kind: 'isolate', node },
  } satisfies Record<string, InstructorCommand>);
  type Action = keyof typeof commands;

  const possible: Record<typeof machine, readonly Action[]> = {
    up: ['crash', 'crashLost', 'pause', 'isolate'],
    paused: ['resume', 'crash', 'crashLost', 'isolate'],
    down: ['restart', 'isolate'],
  };
  const presets = $derived(
    possible[machine].map((id) => ({ id, name: words[id], models: words.models[id] })),
  );
</script>

<div class="actions">
  <Presets {presets} onpress={(action) => void clusterConsole.commands.send(control, commands[action])} />
  <Refused commands={clusterConsole.commands} {control} />
  {#if machine !== 'down'}
    <ClockForm {clusterConsole} {node} {control} />
  {/if}
</div>

<style>
  .actions {
    display: grid;
    gap: var(--space-3);
  }
</style>
