<script lang="ts" module>
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { PlotEntry } from './plot-entry.svelte.ts';

  /** A poll replaces this screen, which must not stop a run on its way to the wall. */
  let latest: { readonly key: string; readonly entry: PlotEntry } | null = null;

  function forgetEntry(): void {
    latest?.entry.cancel();
    latest = null;
  }

  function entryOf(student: StudentState, { challenge }: OwnResult['round']): PlotEntry {
    browserStudent.onDeparture(forgetEntry);
    const key = `${student.token} ${challenge}`;
    if (latest?.key !== key) {
      latest?.entry.cancel();
      latest = { key, entry: new PlotEntry(student.code, challenge, () => student.token ?? '') };
    }
    return latest.entry;
  }
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import type { OwnResult } from '#shared/challenges/class/round.ts';
  import Workbench from '#client/src/features/challenges/Workbench.svelte';
  import { workspaceOf } from '#client/src/features/challenges/workspace.svelte.ts';
  import { t as plotText } from '#client/src/features/class-challenge/messages.ts';
  import NotMeButton from '#client/src/features/shared-browser/NotMeButton.svelte';
  import SystemBanner from '#client/src/live/SystemBanner.svelte';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import { t } from './messages.ts';
  import { partitionText, scoreText } from '#client/src/features/class-challenge/round-text.ts';

  /** A student's page during a challenge in class. Create a new one for another challenge. */
  const { student, result }: { readonly student: StudentState; readonly result: OwnResult } = $props();

  const workspace = untrack(() => workspaceOf(result.round.challenge));
  const entry = untrack(() => entryOf(student, result.round));
  const { round, score } = $derived(result);
  const status = $derived.by(() => {
    if (entry.problem !== null) return t('notSent', { reason: entry.problem });
    if (entry.phase === 'running' || entry.phase === 'sending') return t(entry.phase);
    if (score !== null) return t('onWall', { score: scoreText(round, score) });
    return entry.phase === 'done' ? t('sending') : t('idle');
  });

  // The server has no score after a new partition or a restart.
  $effect(() => {
    if (result.score === null) untrack(() => void entry.enter(round));
  });
</script>

<svelte:head>
  <title>{plotText('name')} · {PRODUCT_NAME}</title>
</svelte:head>

<SystemBanner connection={student.connection} />
<Workbench {workspace} ontest={(source) => void entry.enter(round, source)}>
  <header class="h-stack h-wrap">
    <p
      role="status"
      class={['callout tint-accent text-s break-anywhere', { problem: entry.problem !== null }]}
    >
      <b>{t('classRun')}</b>
      {partitionText(round)}
      {status}
    </p>
    <NotMeButton name={student.seat.summary?.name} release={() => student.leave({ keepMarks: true })} />
  </header>
</Workbench>

<style>
  header {
    margin-bottom: var(--space-2);
  }
  p {
    flex: 1;
  }
  .problem {
    background: var(--fail-tint);
  }
</style>
