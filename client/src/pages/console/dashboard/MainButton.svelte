<script lang="ts">
  import { withCrashReveal } from '../round/steps.ts';
  import Button from '../../../ui/Button.svelte';
  import { CONTROL } from '../controls/controls.ts';
  import type { ConsoleMode } from '../modes/mode.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

  /** The large button. */
  const { clusterConsole, mode }: { readonly clusterConsole: ClusterConsole; readonly mode: ConsoleMode } =
    $props();

  /** The controls through which it sends its cues. */
  const STEP_CUES = ['act', 'merge', 'round', 'question'];

  const { classroom, commands } = $derived(clusterConsole);
  const { lesson, cues, isPresenting } = $derived(classroom);
  const move = $derived(withCrashReveal(mode.stepOf(clusterConsole), clusterConsole));

  function makeMove(): void {
    if (commands.isPending(CONTROL) || STEP_CUES.some((cue) => cues.isPending(cue))) return;
    // The wall returns to the live picture, so that the class sees the step.
    clusterConsole.rewinder.show(null);
    move.press?.();
  }

  $effect(() => classroom.offerLargeButton(makeMove));
</script>

<!-- The button changes its meaning with each press, so the second half of a double click is ignored. -->
<Button
  size={isPresenting ? 's' : 'l'}
  tone={lesson === null ? 'primary' : 'plain'}
  disabled={move.press === undefined}
  onclick={({ detail }) => detail <= 1 && makeMove()}
>
  {move.label}
</Button>
