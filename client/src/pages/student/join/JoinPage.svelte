<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import type { Returning } from '#shared/wire/student.ts';
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { t } from '#client/src/text/join/messages.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import type { ConnectionStatus } from '#client/src/net/status.ts';
  import { failureText, connectionRefusalText } from '#client/src/text/refusals/refusal-text.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import SystemBanner from '#client/src/live/SystemBanner.svelte';
  import { modeNameOf } from '../modes/modes.ts';
  import { prefetch } from '../prefetch.ts';
  import { StudentState } from '../state/student-state.svelte.ts';
  import { SeatToken } from '../state/token.ts';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { announce } from '#client/src/ui/announce.svelte.ts';
  import { keepFocus } from '#client/src/ui/keep-focus.ts';
  import Student from '../Student.svelte';
  import { followLessonLanguage } from '#client/src/ui/language.svelte.ts';
  import LanguageChooser from '#client/src/ui/LanguageChooser.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { sharedBrowser } from '../node/cards.ts';
  import JoinCard from './JoinCard.svelte';

  /** `/j` and `/j/CODE`: the join form, then the student's own node. */
  let { code }: { readonly code: string | null } = $props();

  const loadGone = () => retryLoad(async () => (await import('./Gone.svelte')).default);
  const loadIdDialog = () => retryLoad(async () => (await import('./StudentIdDialog.svelte')).default);
  const room = $derived(code === null ? null : parseRoomCode(code));
  let student = $state.raw<StudentState | null>(null);
  let joining = $state(false);
  let refused = $state<string | null>(null);
  /** A join that waits for its student to say whether they are one of these offline `namesakes`. */
  let undecided = $state.raw<{
    readonly typed: string;
    readonly name: string;
    readonly studentId: string | undefined;
    readonly namesakes: readonly string[];
  } | null>(null);

  /** A student who has answered the join form, or closed the dialog, is not asked for their ID again on this page. */
  let wasAskedForId = $state(false);

  $effect(keepFocus);

  // A classroom is entered when its code is known: the connection is up before the name is typed.
  $effect(() => {
    const entered = room;
    untrack(() => {
      if (student?.code === entered) return;
      student?.stop();
      undecided = null;
      student = entered === null ? null : new StudentState(entered, new SeatToken(entered, location.search));
    });
  });
  onDestroy(() => student?.stop());

  const modeName = $derived(student?.phase === 'seated' ? modeNameOf(student) : null);
  $effect(() => {
    if (modeName === null) return;
    return prefetch(modeName, () => student?.connection.online === true);
  });

  followLessonLanguage(() => {
    if (student === null || modeName === null || student.ended) return null;
    // Challenges are not translated.
    return modeName === 'challenge' ? {} : (student.lesson.activity?.lesson ?? null);
  });

  const codeError = $derived.by(() => {
    if (code !== null && room === null) return t('badCode');
    if (student === null) return null;
    return joinError(student.connection.status, student.code);
  });

  const isClosed = $derived.by(() => {
    const status = student?.connection.status;
    return status?.kind === 'refused' && status.reason === 'ended';
  });

  function joinError(status: ConnectionStatus, at: string): string | null {
    if (status.kind === 'refused') {
      // Somebody with a seat has no wrong code.
      if (status.reason === 'no-room')
        return t(student?.phase === 'joining' ? 'noRoom' : 'lostRoom', { code: formatRoomCode(at) });
      return connectionRefusalText(status);
    }
    if (status.kind === 'connecting' && status.failed) return t('offline');
    return status.kind === 'lost' ? t('offline') : null;
  }

  async function enter(
    typed: string,
    name: string,
    studentId: string | undefined,
    returning: Returning = 'ask',
  ): Promise<void> {
    const wanted = parseRoomCode(typed);
    if (wanted === null || joining) return;
    joining = true;
    refused = null;
    wasAskedForId = studentId !== undefined || student?.isIdWanted === true;
    if (student?.code !== wanted) {
      student?.stop();
      student = new StudentState(wanted, new SeatToken(wanted, location.search));
      router.go(pathOf({ name: 'join', code: wanted }) + location.search, 'replace');
    }
    const current = student;
    // A student who returns to the join page with a code already has a seat.
    if (current.phase === 'joining') {
      const answer = await current.join(name.trim() === '' ? null : name, studentId, returning);
      // Somebody who waited for a free node has gone to another classroom.
      if (student !== current) return;
      if (answer.ok) announce(t('joinedAs', { name: answer.name, node: answer.node }));
      else if (answer.code === 'no-answer') refused = t('noAnswer');
      else if ('reason' in answer && answer.reason === 'namesake')
        undecided = { typed, name, studentId, namesakes: String(answer.values?.['names']).split('\n') };
      else if (answer.code !== 'offline') refused = failureText(answer);
    }
    joining = false;
  }

  function decide(earlierName: string | null): void {
    if (undecided === null) return;
    const { typed, name, studentId } = undecided;
    undecided = null;
    void enter(typed, earlierName ?? name, studentId, earlierName !== null);
  }

  function changeCode(): void {
    refused = null;
    joining = false;
    router.go(pathOf({ name: 'join', code: null }) + location.search, 'replace');
  }
</script>

<!-- A seated student's page has its own banner, and the screens below say themselves that the connection is lost. -->
{#if student?.connection.isSlow && student.phase !== 'seated'}
  <div class="stall"><SystemBanner connection={student.connection} /></div>
{/if}
{#if student === null || student.phase === 'joining'}
  <Page title="{t('join')} · {PRODUCT_NAME}" hasNavigation={false}>
    <JoinCard
      code={room}
      typed={room === null ? (code ?? '') : ''}
      {codeError}
      refused={refused ?? (student?.lostSeat ? t('lostSeat') : null)}
      closed={isClosed}
      {joining}
      isIdWanted={student?.isIdWanted ?? false}
      waiting={student?.waiting ?? false}
      onjoin={enter}
      onchange={changeCode}
    />
    {#if undecided !== null}
      {const { namesakes } = $derived(undecided)}
      {#await sharedBrowser() then { NamesakeDialog }}
        <NamesakeDialog names={namesakes} onanswer={decide} onclose={() => (undecided = null)} />
      {:catch}
        <p class="text-s text-fail text-strong" role="alert">{common('loadFailed')}</p>
      {/await}
    {/if}
    <div class="language"><LanguageChooser /></div>
  </Page>
{:else if student.phase === 'gone'}
  {#await loadGone() then Gone}<Gone {student} {codeError} />{/await}
{:else if student.phase === 'seated'}
  <Student {student} />
  <!-- A rehearsal's phones belong to nobody. -->
  {#if student.isIdWanted && !wasAskedForId && !browserStudent.hasNoId && !student.ended && !isSolo}
    {#await loadIdDialog() then StudentIdDialog}
      <StudentIdDialog {student} onclose={() => (wasAskedForId = true)} />
    {/await}
  {/if}
{:else}
  {const text = $derived(codeError ?? (student.seat.changedAct ? t('nextAct') : t('finding')))}
  <div class="wait v-stack gap-3 text-soft">
    <p><Sentence {text} /></p>
    {#if codeError !== null}
      {#await sharedBrowser() then { NotMeButton }}<NotMeButton />{/await}
    {/if}
    <!-- Seen only by somebody who waits for long. -->
    <a href={pathOf({ name: 'check' })}>{common('connection.test')}</a>
  </div>
{/if}

<style>
  .stall {
    position: fixed;
    inset: 0 0 auto;
    z-index: 30;
  }
  .language {
    padding: var(--space-3) var(--space-4) 0;
  }
  .wait {
    justify-items: center;
    padding: var(--space-7) var(--space-4);
    text-align: center;
  }
  a {
    padding: var(--space-4);
    animation: appear 1ms 8s backwards;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
