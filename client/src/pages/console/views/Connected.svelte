<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import { formatRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
  import { teacherKeys } from '#client/src/features/own-classes/keys/teacher-keys.svelte.ts';
  import { noteUse } from '#client/src/features/own-classes/recent.ts';
  import { connectWall } from '#client/src/features/wall/state/connect-wall.svelte.ts';
  import { t } from '../messages.ts';
  import { removeKeyFromAddress, type InstructorKey } from '#client/src/net/instructor-key.ts';
  import { fetchQuestions } from '#client/src/net/questions.ts';
  import { connectConsole } from '../state/connect.svelte.ts';
  import { followClassLanguage } from '#client/src/live/class-language.svelte.ts';
  import SystemBanner from '#client/src/live/SystemBanner.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import PresentedEnding from './PresentedEnding.svelte';
  import AccessError from './AccessError.svelte';
  import { provideClassName } from '../state/class-name.svelte.ts';
  import Views from './Views.svelte';
  import Gone from './Gone.svelte';
  import PodiumBar from './PodiumBar.svelte';
  import StalePressNotice from './StalePressNotice.svelte';

  /** Connects with a key, and shows the console or the reason for a refusal or disconnection. */
  type Props = {
    readonly code: RoomCode;
    readonly key: InstructorKey;
    readonly secret: string;
    readonly onkey: (secret: string) => void;
  };
  let { code, key, secret: given, onkey }: Props = $props();

  // Rotating the key must not recreate the console.
  let secret = $state(untrack(() => given));
  const connected = connectConsole(
    untrack(() => code),
    () => secret,
  );
  onDestroy(() => connected.close());
  /** A console that was refused, or whose class has ended, shows no wall unless it presents. */
  const needsWall = $derived(
    connected.classroom.isPresenting ||
      (connected.clusterConsole !== null && connected.classroom.summary?.ended !== true),
  );
  // The instructor's socket gets votes before they are revealed, so the wall has a socket of its own.
  const presented = connectWall(
    () => (needsWall ? code : null),
    () => connected.clusterConsole?.live,
    () => connected.classroom.isPresenting,
  );
  const { wall } = $derived(presented);
  followClassLanguage(() => connected.classroom);

  const { connection } = connected.classroom;
  const reconnect = (): void => connected.reconnect();
  const { status } = $derived(connection);
  const { ending, cues } = $derived(connected.classroom);
  const clusterConsole = $derived(connected.clusterConsole);
  const classId = $derived(clusterConsole && classroomOf(clusterConsole.recording));
  provideClassName(
    () => classId,
    () => secret,
  );
  let hasOpened = false;
  /** Once open, the console stays on screen while the next act's recording loads. */
  const isReady = $derived.by(() => {
    const { lesson, isPresenting } = connected.classroom;
    if (clusterConsole === null) return false;
    return (hasOpened ||= lesson !== null || isPresenting || clusterConsole.live.simulation !== null);
  });
  const isOver = $derived(
    status.kind === 'refused'
      ? status.reason === 'ended' && status.closed?.obstacle === null
      : connected.classroom.summary?.ended === true,
  );
  const presentsEnding = $derived(isOver && connected.classroom.isPresenting);

  let isAccepted = $state(false);
  // Only the first connection stores the key, so that a reconnection cannot bring back one that was forgotten.
  $effect(() => {
    if (isAccepted) return;
    if (status.kind === 'online') accept(secret);
    if (status.kind === 'refused' && status.reason === 'ended') void acceptAfterClass(secret);
  });

  const present = $derived(connected.classroom.summary?.students ?? 0);
  // The start page offers the class that was used last, even if another browser opened it.
  $effect(() => {
    if (classId !== null && !isSolo && isAccepted && key.known !== null)
      noteUse(formatRoomCode(code), classId, present);
  });

  /** An ended class refuses sockets, so the key is checked over HTTP. Its report and deleting it need the key. */
  async function acceptAfterClass(candidate: string): Promise<void> {
    const questions = await fetchQuestions(code, candidate).catch(() => null);
    if (questions !== null) accept(candidate);
  }

  function accept(valid: string): void {
    key.accept(valid, location);
    isAccepted = true;
  }

  /** Reconnects with the new secret at once, because only that revokes the other consoles' access. */
  function onrotated(fresh: string): void {
    teacherKeys.replace(code, fresh);
    removeKeyFromAddress(location);
    secret = fresh;
    reconnect();
  }
</script>

<div class={{ fill: status.kind !== 'refused' || presentsEnding }}>
  <SystemBanner {connection} />
  {#if connected.classroom.presses.wasStale}<StalePressNotice presses={connected.classroom.presses} />{/if}
  {#if wall !== null && presentsEnding}
    <PresentedEnding classroom={connected.classroom} {wall} />
  {:else if status.kind === 'refused'}
    {#if status.reason === 'not-allowed'}
      <AccessError why="wrong-key" {code} {onkey} />
    {:else}
      <AccessError
        why={status.reason}
        {code}
        closed={status.closed}
        replay={clusterConsole?.recording ?? null}
      />
    {/if}
  {:else if !isReady && status.kind !== 'gone'}
    <p class="opening">
      {status.kind === 'connecting' && status.failed ? t('unreachable') : t('opening')}
    </p>
  {:else}
    {#if status.kind === 'gone'}
      <Gone reason={status.reason} recording={clusterConsole?.recording ?? null} {reconnect} />
    {:else if ending !== null && ending.lessons.length > 0}
      <PodiumBar {cues} {classId} isShown={ending.podium !== null} />
    {/if}
    {#if clusterConsole !== null && isReady}<Views {clusterConsole} {wall} {key} {secret} {onrotated} />{/if}
  {/if}
</div>

<style>
  /* Banners take their height from the slide, so that Back and Next stay in view. */
  .fill {
    display: flex;
    flex-direction: column;
    height: 100vh;
    height: 100dvh;
  }
  .opening {
    padding: var(--space-6);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
