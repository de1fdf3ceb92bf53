<script lang="ts">
  import { CONTROL, MOVE_CONTROL } from '../state/controls.ts';
  import type { ConsoleProps } from '../frame/activity.ts';
  import HealthAlerts from '../frame/HealthAlerts.svelte';
  import Refused from '../frame/Refused.svelte';
  import { PLAN_CONTROL } from '../state/plan/plan-control.ts';
  import { LINK_CONTROL } from '../state/link-editor.svelte.ts';

  /** Failures of the server, and why a button, key or gesture had no effect. */
  const { clusterConsole }: ConsoleProps = $props();

  const { classroom, commands } = $derived(clusterConsole);
  const { cues } = $derived(classroom);
</script>

<HealthAlerts {clusterConsole} />
<Refused {commands} control={CONTROL} />
<Refused {commands} control={LINK_CONTROL} />
<Refused {commands} control={MOVE_CONTROL} />
<Refused commands={cues} control="question" />
{#if classroom.overlay !== 'ask' && classroom.overlay !== 'case'}
  <Refused commands={cues} control="ask" />
{/if}
<Refused commands={cues} control="merge" />
<Refused commands={cues} control="round" />
<Refused commands={classroom.plan} control={PLAN_CONTROL} />
{#if classroom.overlay !== 'act' && classroom.overlay !== 'free-play' && classroom.overlay !== 'groups'}
  <Refused commands={cues} control="act" />
{/if}
