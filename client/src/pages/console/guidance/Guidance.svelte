<script lang="ts">
  import { lineAt } from '../../../../../shared/analysis/narrative/chapters.ts';
  import Button from '../../../ui/Button.svelte';
  import Refused from '../shell/Refused.svelte';
  import SideSection from '../shell/SideSection.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { MOVE_CONTROL, nextStepOf } from './next-step.ts';
  import { clockTime } from '../../../text/format.ts';
  import { t } from './messages.ts';
  import MergeGuide from './MergeGuide.svelte';
  import { factText } from '../../../text/narrative/fact-text.ts';

  /** For a teacher who is no expert: what is happening, and what to do next. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const { classroom, live, narrative, commands, rewinder } = $derived(clusterConsole);
  const step = $derived(nextStepOf(clusterConsole));
  const pastAt = $derived(live.pastView?.at ?? null);
  const line = $derived(live.catchingUp ? null : lineAt(narrative.current.lines, pastAt ?? Infinity));
  const isBusy = $derived(commands.isPending(MOVE_CONTROL) || classroom.cues.isPending('act'));

  /** The wall returns to the live cluster, so that the class sees the move. */
  function makeMove({ detail }: MouseEvent): void {
    const button = step?.button;
    if (button === undefined || detail > 1 || isBusy) return;
    rewinder.show(null);
    void button.press();
  }
</script>

{#if line !== null}
  <SideSection title={pastAt === null ? t('happening') : t('happened', { at: clockTime(pastAt) })}>
    <p class="sentence">{factText(line.fact)}</p>
  </SideSection>
{/if}
<MergeGuide {clusterConsole} />
{#if step !== null}
  <SideSection title={t('next')}>
    <p class="hint text-s">{step.hint}</p>
    {#if step.button !== undefined}
      <Button wide aria-busy={isBusy} onclick={makeMove}>{step.button.label}</Button>
    {/if}
    <Refused {commands} control={MOVE_CONTROL} />
  </SideSection>
{/if}

<style>
  /* Most sentences fit, so the buttons below stay where they are. */
  .sentence {
    min-height: 3.9em;
    font-weight: 650;
  }
</style>
