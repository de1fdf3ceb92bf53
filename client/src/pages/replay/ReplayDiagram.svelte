<script lang="ts">
  import { untrack } from 'svelte';
  import { groupsOf } from '../../diagrams/status/groups.ts';
  import type { OperationRecord } from '#shared/sim/operation.ts';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import { Chronicle } from '../../diagrams/spacetime/chronicle.ts';
  import { Diagram } from '../../diagrams/spacetime/diagram-state.svelte.ts';
  import View from '../../diagrams/spacetime/Diagram.svelte';

  /** The diagram of a recording: it goes along with the replay, and leads to its moments. */
  type Props = { readonly run: ReplayRun; readonly history: readonly OperationRecord[] };
  let { run, history }: Props = $props();

  // A player is made anew for each run.
  const diagram = untrack(() => new Diagram(run.simulation, new Chronicle(run.recording, history)));
  const firstGroups = untrack(() => groupsOf(run.recording.header.groups, diagram.nodes));

  $effect(() => {
    const { at } = run;
    if (diagram.following) untrack(() => diagram.show(at));
  });
</script>

<View
  {diagram}
  groups={run.networkView?.groups ?? firstGroups}
  at={run.at}
  onseek={(at) => run.seek(at)}
  onseeksoon={(at) => run.seekSoon(at)}
/>
