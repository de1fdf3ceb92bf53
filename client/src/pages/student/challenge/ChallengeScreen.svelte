<script lang="ts" module>
  import { Draft } from '../../../features/challenges/draft.svelte.ts';

  /** A poll replaces this screen, which must not lose a program that the browser has refused to store. */
  const drafts: Partial<Record<string, Draft>> = {};
</script>

<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { OwnResult } from '../../../../../shared/challenges/class/round.ts';
  import Workbench from '../../../features/challenges/Workbench.svelte';
  import { plotWords } from '../../../features/class-challenge/words.ts';
  import SystemBanner from '../../../live/SystemBanner.svelte';
  import { common } from '../../../text/common.ts';
  import type { StudentState } from '../student-state.svelte.ts';
  import { PlotEntry } from './plot-entry.svelte.ts';
  import { entryWords as words } from './words.ts';

  /** A student's page during a challenge in class. Create a new one for another challenge. */
  const { student, result }: { readonly student: StudentState; readonly result: OwnResult } = $props();

  const { challenge } = untrack(() => result.round);
  const draft = (drafts[challenge] ??= new Draft(challenge));
  const entry = untrack(() => new PlotEntry(student.code, challenge, () => student.token ?? ''));
  const { round, score } = $derived(result);
  const status = $derived.by(() => {
    if (entry.problem !== null) return words.notSent(entry.problem);
    if (entry.phase === 'running' || entry.phase === 'sending') return words[entry.phase];
    if (score !== null) return words.onWall(plotWords.score(round, score));
    return entry.phase === 'done' ? words.sending : words.idle;
  });

  // The server has no score after a new partition or a restart.
  $effect(() => {
    if (result.score === null) untrack(() => void entry.enter(round));
  });
  onDestroy(() => entry.cancel());
</script>

<svelte:head><title>{plotWords.name} · {common.product}</title></svelte:head>

<SystemBanner connection={student.connection} />
<Workbench {challenge} {draft} ontest={(source) => void entry.enter(round, source)}>
  <p role="status" class={{ problem: entry.problem !== null }}>
    <b>{words.classRun}</b>
    {plotWords.partition(round)}
    {status}
  </p>
</Workbench>

<style>
  p {
    flex: 1;
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--accent-tint);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  .problem {
    background: var(--fail-tint);
  }
</style>
