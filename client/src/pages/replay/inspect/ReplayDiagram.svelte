<script lang="ts">
  import { untrack } from 'svelte';
  import type { OperationRecord } from '#shared/sim/operation.ts';
  import type { ReplayRun, RunView } from '../run/replay-run.svelte.ts';
  import { Chronicle } from '../../../diagrams/spacetime/chronicle.ts';
  import { Diagram } from '../../../diagrams/spacetime/diagram-state.svelte.ts';
  import View from '../../../diagrams/spacetime/Diagram.svelte';

  /** The diagram of a recording: it goes along with the replay, and leads to its moments. */
  type Props = {
    readonly run: ReplayRun;
    readonly view: RunView;
    readonly history: readonly OperationRecord[];
    readonly onseek: (at: number) => void;
  };
  const { run, view, history, onseek }: Props = $props();

  // The parent remounts this component for each run.
  const diagram = untrack(() => new Diagram(view.simulation, new Chronicle(run.recording, history)));

  $effect(() => {
    const { at } = run;
    if (diagram.following) untrack(() => diagram.show(at));
  });
</script>

<View {diagram} groups={view.networkView.groups} at={view.at} {onseek} onseeksoon={onseek} />
