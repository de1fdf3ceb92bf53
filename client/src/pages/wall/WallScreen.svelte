<script lang="ts">
  import { onMount } from 'svelte';
  import { classroomOf } from '../../../../shared/classroom/recording-id.ts';
  import { formatRoomCode, parseRoomCode } from '../../../../shared/classroom/room-code.ts';
  import { t } from '../../features/wall/messages.ts';
  import { t as questionText } from '../../text/questions/messages.ts';
  import { connectionRefusalText, goneText } from '../../text/refusals/refusal-text.ts';
  import Button from '../../ui/Button.svelte';
  import LoadFailed from '../../ui/LoadFailed.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { isSolo } from '../../ui/site.ts';
  import { theme } from '../../ui/theme.svelte.ts';
  import { ScreenWakeLock } from '../../ui/wake-lock.svelte.ts';
  import { storyPath } from '../../features/story/story-path.ts';
  import { followClassLanguage } from '../../live/class-language.svelte.ts';
  import { fetchEnding } from '../../net/ending.ts';
  import Ending from '../../features/wall/ending/Ending.svelte';
  import JoinCard from '../../features/wall/joining/JoinCard.svelte';
  import { modeOf } from '../../features/wall/modes/modes.ts';
  import { NewAddress } from '../../features/wall/joining/new-address.svelte.ts';
  import NewOwner from '../../features/wall/notices/NewOwner.svelte';
  import NextAct from '../../features/wall/notices/NextAct.svelte';
  import Notice from '../../features/wall/notices/Notice.svelte';
  import { Wall as WallState } from '../../features/wall/state/wall-state.svelte.ts';
  import WallClicker from './WallClicker.svelte';
  import WholeScreen from '../../features/wall/WholeScreen.svelte';

  /** `/screen/CODE`: what the class sees. Nothing on it is private. Keys: J join card, F full screen. */
  let { code }: { readonly code: string } = $props();

  const room = $derived(parseRoomCode(code));
  let wall = $state.raw<WallState | null>(null);

  $effect(() => {
    if (room === null) return;
    const opened = new WallState(room);
    wall = opened;
    return () => opened.close();
  });
  $effect(() => {
    void wall?.live.now;
    void wall?.live.networkView;
    void wall?.classroom.summary;
    wall?.notice();
  });
  followClassLanguage(() => wall?.classroom);
  onMount(() => {
    const wakeLock = new ScreenWakeLock();
    // A projector in a lit room washes dark pages out; who wants one anyway has said so.
    if (theme.choice === 'auto') document.documentElement.dataset.theme = 'light';
    return () => {
      document.documentElement.dataset.theme = theme.shown;
      newAddress.close();
      wakeLock.stop();
    };
  });

  const live = $derived(wall?.live ?? null);
  const newAddress = new NewAddress();
  $effect(() => newAddress.see(live?.joinUrls[0] ?? null));

  const mode = $derived(wall === null ? null : modeOf(wall));

  const url = $derived(
    live?.joinUrls[0] ?? (room === null ? '' : location.origin + pathOf({ name: 'join', code: room })),
  );
  const shown = $derived(room === null ? '' : formatRoomCode(room));
  const join = $derived({ code: shown, url, isNewAddress: newAddress.isNew });
  const slide = $derived(wall?.classroom.slide ?? null);
  const summary = $derived(wall?.classroom.summary ?? null);
  /** A question in free play. In a lesson the slide shows it. */
  const asked = $derived(slide === null ? (wall?.classroom.question ?? null) : null);
  /** A goal is read while the class tries: it stays in sight of the picture. */
  const goal = $derived(asked?.is === 'closed' && asked.kind === 'goal' ? asked.text : null);
  const status = $derived(wall?.connection.status ?? null);
  const stopped = $derived.by(() => {
    if (room === null) return t('notFound');
    if (live !== null && live.failure !== null) return t('failed', { why: live.failure });
    if (status?.kind === 'refused') return connectionRefusalText(status);
    return status?.kind === 'gone' ? goneText(status.reason) : null;
  });
  const origin = $derived(url === '' ? location.origin : new URL(url).origin);
  const replay = $derived(status?.kind === 'refused' ? (status.closed?.recording ?? null) : null);
  /** A class that cannot be resumed is refused too, with an obstacle. */
  const hasEnded = $derived(status?.kind === 'refused' && status.closed?.obstacle === null);
</script>

<svelte:head><title>{t('title', { code: shown })}</title></svelte:head>
<svelte:window onkeydown={(event) => wall?.onKey(event)} onpointermove={() => wall?.onPointer()} />
{#if room !== null && !isSolo}<WallClicker code={room} hasLesson={slide !== null} />{/if}

<div class={['screen', { still: wall?.cursorHidden, one: wall?.view === 'one' }]}>
  {#if stopped !== null}
    {#await replay === null || room === null || !hasEnded ? null : fetchEnding(room)}
      <Notice><p>{stopped}</p></Notice>
    {:then ending}
      {#if replay !== null && ending !== null}
        <Ending id={classroomOf(replay)} {ending} {origin} />
      {:else}
        <Notice>
          <p>{stopped}</p>
          {#if replay !== null}<Button size="l" href={storyPath(classroomOf(replay))}>{t('replay')}</Button
            >{/if}
        </Notice>
      {/if}
    {/await}
  {:else if wall?.view === 'results' && wall.endedClass !== null}
    <Ending id={wall.endedClass} ending={wall.classroom.ending} {origin} />
  {:else if wall?.view === 'act' && summary !== null}
    <NextAct clusters={summary.clusters} />
  {:else if wall?.view === 'join' && live?.simulation}
    <WholeScreen code={shown}><JoinCard {join} joined={wall.students} names={live.names} /></WholeScreen>
  {:else if mode === 'failed'}
    <LoadFailed />
  {:else if wall !== null && mode !== null && wall.view !== 'join'}
    <mode.Screen {wall} {join} />
  {:else}
    <Notice><p>{t('waiting')}</p></Notice>
  {/if}
  {#if wall?.classroom.owner?.before && stopped === null}
    {#key wall.classroom.owner}<NewOwner {...wall.classroom.owner} />{/key}
  {/if}
  {#if goal !== null && stopped === null}
    <p class="goal" role="status"><b>{questionText('goal')}:</b> <bdi>{goal}</bdi></p>
  {/if}
  {#if status !== null && stopped === null && status.kind !== 'online' && live?.simulation}
    <p class="strip" role="status">{t('offline')}</p>
  {:else if live?.simulation && !live.instructorHere && stopped === null && summary?.ended !== true}
    <p class="strip mild" role="status">{t('instructorAway')}</p>
  {/if}
</div>

<style>
  .screen {
    --wall-text: clamp(24px, 3.2vh, 48px);
    --wall-small: clamp(20px, 2.6vh, 36px);
    position: fixed;
    inset: 0;
    display: grid;
    /* Trouble with the connection has a row of its own: it must not lie over the legend. */
    grid-template-rows: minmax(0, 1fr);
    grid-auto-rows: auto;
    overflow: hidden;
    background: var(--ground);
  }
  .still {
    cursor: none;
  }
  .goal {
    padding: 0.8vh 1.6vh;
    border-top: 0.4vh solid var(--accent);
    background: var(--surface);
    font-size: var(--wall-text);
    line-height: 1.15;
    text-wrap: balance;
  }
  .goal b {
    color: var(--accent);
  }
  .strip {
    display: grid;
    place-items: center;
    min-height: max(5.6vh, 42px);
    padding: 0.6vh 2vw;
    background: repeating-linear-gradient(-45deg, var(--system) 0 18px, var(--system-stripe) 18px 36px);
    color: var(--on-system);
    font-size: var(--wall-text);
    font-weight: 700;
    text-align: center;
  }
  /* Over the footer's free corner: a row of its own would move every node. */
  .one > .strip {
    position: absolute;
    grid-area: 1 / 1 / 2 / 2;
    inset: auto 0 0 auto;
    max-width: 50%;
    min-height: 4.8vh;
    padding-block: 0;
  }
  .mild {
    justify-self: start;
    min-height: 0;
    padding: 0.4vh 1.6vh;
    font-size: var(--wall-small);
  }
</style>
