<script lang="ts">
  import { untrack } from 'svelte';
  import { modeNameOf, modeOf } from '../student/modes/modes.ts';
  import { loadRoundScreens } from '../student/prefetch.ts';
  import { provideReportUnread } from '../student/round/unread-result.ts';
  import Student from '../student/Student.svelte';
  import { StudentState } from '../student/state/student-state.svelte.ts';
  import { SeatToken } from '../student/state/token.ts';
  import LiveRegion from '#client/src/ui/LiveRegion.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import { announceShown } from '#client/src/ui/frame.ts';
  import { keepFocus } from '#client/src/ui/keep-focus.ts';
  import type { PaneHost, PhoneTask } from './pane-host.ts';
  import { t } from './messages.ts';

  /** A student's page whose seat is already taken. It tells solo.html when it needs attention. */
  let { host, index }: { readonly host: PaneHost; readonly index: number } = $props();

  const student = untrack(() => {
    const token = new SeatToken(host.keys.code, location.search);
    token.value = host.keys.tokens[index] ?? null;
    return new StudentState(host.keys.code, token);
  });

  provideReportUnread(untrack(() => host.reportUnread));

  const task = $derived.by((): PhoneTask | null => {
    const { activity } = student.lesson;
    if (student.ended) return null;
    if (activity?.card || student.turns.turn?.open) return 'turn';
    if (student.voting.openQuestion?.mine === null) return 'vote';
    return activity?.task === 'goal' ? 'goal' : null;
  });
  const label = $derived(student.lesson.activity?.role ?? student.seat.nodeView?.id ?? null);

  $effect(() => {
    if (label !== null) untrack(() => host.report)?.(index, { label, task });
  });

  const isLoading = $derived(
    student.phase === 'seated' ? modeOf(student) === null : student.phase === 'resuming',
  );
  $effect(() => {
    if (!isLoading) announceShown();
  });
  const modeName = $derived(student.phase === 'seated' ? modeNameOf(student) : null);
  $effect(() => {
    const mode = modeName;
    if (mode !== null) void Promise.resolve(host.settled).then(() => loadRoundScreens(mode));
  });
  $effect(keepFocus);
</script>

{#if student.phase === 'seated'}
  <Student {student} />
{:else if student.ended}
  <p class="notice v-stack gap-4 text-soft">{t('phone.ended')}</p>
{:else if student.phase !== 'resuming'}
  <div class="notice v-stack gap-4 text-soft">
    <p>{t('phone.noSeat')}</p>
    {#if student.phase === 'joining'}
      <Button onclick={() => void student.join(null, '')}>{t('phone.joinAgain')}</Button>
    {/if}
  </div>
{/if}
<LiveRegion />

<style>
  .notice {
    padding: var(--space-6) var(--space-4);
    text-align: center;
  }
</style>
