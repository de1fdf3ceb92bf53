<script lang="ts">
  import { onMount } from 'svelte';
  import { closingVotesOf } from '../../../../shared/canvas/votes.ts';
  import { formatRoomCode, parseRoomCode } from '../../../../shared/classroom/room-code.ts';
  import ComparisonBoard from '../../features/canvas/comparison/ComparisonBoard.svelte';
  import { predictionText } from '../../features/canvas/words.ts';
  import { t as questionText } from '../../text/questions/messages.ts';
  import { goneText, connectionRefusalText } from '../../text/refusals/refusal-text.ts';
  import { announce } from '../../ui/announce.svelte.ts';
  import { spokenLine } from './headline.ts';
  import { t } from './messages.ts';
  import { typedAddress } from '../../features/slides/join-details.ts';
  import PollView from '../../features/slides/PollView.svelte';
  import SlideView from '../../features/slides/SlideView.svelte';
  import WhatIfSlide from '../../features/what-if/WhatIfSlide.svelte';
  import Button from '../../ui/Button.svelte';
  import LoadFailed from '../../ui/LoadFailed.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { isSolo } from '../../ui/site.ts';
  import { theme } from '../../ui/theme.svelte.ts';
  import { ScreenWakeLock } from '../../ui/wake-lock.svelte.ts';
  import { fetchActs } from '../../net/acts.ts';
  import { fetchEnding } from '../../net/ending.ts';
  import Clusters from './Clusters.svelte';
  import Ending from './Ending.svelte';
  import JoinCard from './JoinCard.svelte';
  import { LineReader } from '../../live/line-reader.ts';
  import { NewAddress } from './new-address.svelte.ts';
  import NewOwner from './NewOwner.svelte';
  import NextAct from './NextAct.svelte';
  import Pair from './Pair.svelte';
  import { Wall as WallState } from './wall-state.svelte.ts';
  import Wall from './Wall.svelte';
  import WallClicker from './WallClicker.svelte';
  import MergeBoard from '../../features/merge/MergeBoard.svelte';
  import { retryLoad } from '../../net/retry-load.ts';

  /** `/screen/CODE`: what the class sees. No controls, nothing private. Keys: J join card, F full screen. */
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
    void wall?.classroom.canvas;
    wall?.notice();
  });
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
  /** Of the cluster that is shown alone: of many, nobody could follow all. */
  const narrated = $derived(wall?.view === 'one' ? (live?.simulation ?? null) : null);
  const lineReader = $derived(narrated === null ? null : new LineReader());
  $effect(() => {
    const line = live === null ? undefined : spokenLine(live, wall?.classroom.canvas ?? null);
    if (live === null || line === undefined || live.pastView !== null) return;
    const text = lineReader?.read(line, live.now) ?? null;
    if (text !== null) announce(text);
  });

  const url = $derived(
    live?.joinUrls[0] ?? (room === null ? '' : location.origin + pathOf({ name: 'join', code: room })),
  );
  const address = $derived(typedAddress(url));
  const shown = $derived(room === null ? '' : formatRoomCode(room));
  const join = $derived({ code: shown, url, isNewAddress: newAddress.isNew });
  const slide = $derived(wall?.classroom.slide ?? null);
  const summary = $derived(wall?.classroom.summary ?? null);
  const joined = $derived.by(() => {
    if (summary !== null) return summary.students;
    void live?.networkView;
    return Object.values(live?.simulation?.class.seats ?? {}).filter((seat) => seat.by === 'student').length;
  });
  /** A question in free play. In a lesson the slide shows it. */
  const asked = $derived(slide === null ? (wall?.classroom.question ?? null) : null);
  /** A goal is read while the class tries: it stays in sight of the picture. */
  const goal = $derived(asked?.is === 'closed' && asked.kind === 'goal' ? asked.text : null);
  const canvas = $derived(wall?.classroom.canvas ?? null);
  const merge = $derived(wall?.classroom.merge ?? null);
  const status = $derived(wall?.connection.status ?? null);
  const stopped = $derived.by(() => {
    if (room === null) return t('notFound');
    if (live !== null && live.failure !== null) return t('failed', { why: live.failure });
    if (status?.kind === 'refused') return connectionRefusalText(status);
    return status?.kind === 'gone' ? goneText(status.reason) : null;
  });
  /** Which of several clusters is shown alone. */
  const place = $derived.by(() => {
    const { clusters = [] } = summary ?? {};
    const number = clusters.findIndex(({ id }) => id === live?.simulation?.header.id) + 1;
    return clusters.length > 1 && number > 0 ? t('clusterOf', { number, of: clusters.length }) : null;
  });
  const origin = $derived(url === '' ? location.origin : new URL(url).origin);
  const replay = $derived(status?.kind === 'refused' ? (status.closed?.recording ?? null) : null);
  const loadChallenge = () => retryLoad(() => import('./challenge/ChallengeWall.svelte'));
</script>

<svelte:head><title>{t('title', { code: shown })}</title></svelte:head>
<svelte:window onkeydown={(event) => wall?.onKey(event)} onpointermove={() => wall?.onPointer()} />
{#if room !== null && !isSolo}<WallClicker code={room} hasLesson={slide !== null} />{/if}

<div class={['screen', { still: wall?.cursorHidden, one: wall?.view === 'one' }]}>
  {#if stopped !== null}
    {#await replay === null || room === null ? null : Promise.all([fetchActs(room), fetchEnding(room)])}
      <main class="calm"><p>{stopped}</p></main>
    {:then closed}
      {#if closed !== null && closed[0].length > 0}
        <Ending acts={closed[0]} ending={closed[1]} {origin} />
      {:else}
        <main class="calm">
          <p>{stopped}</p>
          {#if replay !== null}
            <Button size="l" href={pathOf({ name: 'replay', id: replay })}>{t('replay')}</Button>
          {/if}
        </main>
      {/if}
    {/await}
  {:else if wall?.view === 'challenge' && wall.classroom.challengePlot !== null}
    {#await loadChallenge() then { default: ChallengeWall }}
      <ChallengeWall plot={wall.classroom.challengePlot} {join} />
    {:catch}
      <LoadFailed />
    {/await}
  {:else if wall?.view === 'what-if' && slide?.whatIf !== undefined}
    <main>
      <h1 class="unseen">{slide.lesson.title}</h1>
      <WhatIfSlide live={wall.live} steps={slide.whatIf} title={slide.lesson.title} {join} />
    </main>
  {:else if (wall?.view === 'slide' || wall?.view === 'poll') && slide !== null}
    <!-- The storyboard script waits for these attributes. -->
    <main data-slide={slide.index} data-playing={'isPlaying' in slide.content && slide.content.isPlaying}>
      <h1 class="unseen">{slide.lesson.title}</h1>
      <SlideView
        {slide}
        code={shown}
        joinUrl={url}
        isNewAddress={newAddress.isNew}
        poll={wall.view === 'poll' ? wall.classroom.poll : null}
      />
    </main>
  {:else if wall !== null && live !== null && live.simulation !== null}
    {@const { view, classroom } = wall}
    {@const open = (cluster: string) => wall?.enlarge(cluster)}
    {#if view === 'results' && wall.results !== null}
      <Ending acts={wall.results} ending={classroom.ending} {origin} />
    {:else if view === 'act' && summary !== null}
      <NextAct clusters={summary.clusters} />
    {:else if view === 'poll' && asked !== null}
      <main>
        <h1 class="unseen" translate="no">{t('title', { code: shown })}</h1>
        <PollView poll={asked} {join} />
      </main>
    {:else if view === 'join'}
      <main>
        <h1 class="unseen" translate="no">{t('title', { code: shown })}</h1>
        <JoinCard {join} {joined} names={live.names} />
      </main>
    {:else if view === 'merge' && merge !== null}
      <main>
        <h1 class="unseen" translate="no">{t('title', { code: shown })}</h1>
        <MergeBoard {merge} {join} />
      </main>
    {:else if view === 'comparison' && canvas !== null}
      <main>
        <h1 class="unseen" translate="no">{t('title', { code: shown })}</h1>
        <ComparisonBoard
          comparison={canvas.comparison}
          isHidden={canvas.isHidden}
          {...closingVotesOf(canvas.votes)}
        />
      </main>
    {:else if view === 'many'}
      <Clusters
        clusters={classroom.onWall}
        students={joined}
        code={shown}
        {url}
        {address}
        isNew={newAddress.isNew}
        onopen={open}
      />
    {:else if view === 'two'}
      <Pair
        round={canvas}
        clusters={classroom.onWall}
        students={joined}
        code={shown}
        address={newAddress.isNew ? `${t('newAddress')}: ${address}` : address}
        liveClusterOf={(cluster) => wall?.liveClusterOf(cluster) ?? null}
        onopen={open}
      />
    {:else}
      <Wall
        {live}
        simulation={live.simulation}
        code={shown}
        {url}
        {address}
        isNew={newAddress.isNew}
        {place}
        round={canvas}
        prediction={canvas?.isPredictionShown === true && asked !== null ? predictionText(asked) : null}
      />
      {#if wall.isLarge}
        <button type="button" class="back" onclick={() => wall?.enlarge(null)}
          ><span>{t('allClusters')}</span></button
        >
      {/if}
    {/if}
  {:else}
    <main class="calm"><p>{t('waiting')}</p></main>
  {/if}
  {#if wall?.classroom.owner?.before && stopped === null}
    {#key wall.classroom.owner}<NewOwner {...wall.classroom.owner} />{/key}
  {/if}
  {#if goal !== null && stopped === null}
    <p class="goal" role="status"><b>{questionText('goal')}:</b> <bdi>{goal}</bdi></p>
  {/if}
  {#if status !== null && stopped === null && status.kind !== 'online' && live?.simulation}
    <p class="strip" role="status">{t('offline')}</p>
  {:else if live?.simulation && !live.instructorHere}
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
  .calm {
    display: grid;
    gap: 4vh;
    place-content: center;
    place-items: center;
    height: 100%;
    padding: 4vw;
    font-size: 6vh;
    font-weight: 700;
    text-align: center;
  }
  /* A press anywhere leads back, as a press has led here. The label keeps clear of the QR code. */
  .back {
    position: absolute;
    inset: 0;
    display: flex;
    align-items: start;
    padding: 15vh 1.6vh 0;
    border: 0;
    background: none;
    font-size: var(--wall-small);
    font-weight: 700;
    cursor: pointer;
  }
  .back span {
    padding: 0.4vh 1.6vh;
    border: 0.3vh solid var(--ink);
    border-radius: 99vh;
    background: var(--surface);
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
