<script lang="ts">
  import { onDestroy } from 'svelte';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import { formatRoomCode } from '#shared/classroom/room-code.ts';
  import { planTitle } from '#shared/plans/plan-title.ts';
  import { isRevealed } from '#shared/round/phases.ts';
  import type { Ending } from '#shared/wire/ending.ts';
  import { fetchEnding } from '#client/src/net/ending.ts';
  import { fetchPageImage } from '#client/src/net/slide-pages.ts';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { t as questionText } from '#client/src/text/questions/messages.ts';
  import { connectionRefusalText, goneText } from '#client/src/text/refusals/refusal-text.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { announceShown } from '#client/src/ui/frame.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import { isWallPreview } from '../frame/preview.ts';
  import { followPage, slideNumberOf } from '../pdf/shown/follow-page.svelte.ts';
  import { t as pageText } from '../pdf/shown/messages.ts';
  import { entryTitle } from '../sequence/entry-title.ts';
  import { storyPath } from '../story/story-path.ts';
  import JoinCard from './joining/JoinCard.svelte';
  import { NewAddress } from './joining/new-address.svelte.ts';
  import { t } from './messages.ts';
  import { modeOf } from './modes/modes.ts';
  import Interlude from './notices/Interlude.svelte';
  import NewOwner from './notices/NewOwner.svelte';
  import NextAct from './notices/NextAct.svelte';
  import Notice from './notices/Notice.svelte';
  import SlidePicture from './notices/SlidePicture.svelte';
  import Stopped from './notices/Stopped.svelte';
  import { provideGestures, type Gestures } from './state/gestures.ts';
  import type { Wall } from './state/wall-state.svelte.ts';

  /** What the class sees, on a screen of its own or on the teacher's. Nothing on it is private. It fills its box. */
  const { wall, gestures }: { readonly wall: Wall; readonly gestures?: Gestures | undefined } = $props();

  // The past cannot be cut.
  provideGestures(() => (wall.pastStep === null ? gestures : undefined));
  const isPreview = isWallPreview();

  /** The endings bring every board's story with them. */
  const loadEnding = () => retryLoad(() => import('./ending/Ending.svelte'));
  const loadMeetingEnding = () => retryLoad(() => import('./ending/MeetingEnding.svelte'));
  const loadEarlierResult = () => retryLoad(() => import('./earlier/EarlierResult.svelte'));
  const loadPollWithPicture = () => retryLoad(() => import('./quiz/PollWithPicture.svelte'));
  const loadPollWithSlide = () => retryLoad(() => import('./quiz/PollWithSlide.svelte'));

  const { view, pollWithPicture, earlier } = $derived(wall);
  const { live, classroom } = $derived(wall.present);
  const { summary, slide, question, owner } = $derived(classroom);
  const { status } = $derived(wall.connection);
  const mode = $derived(modeOf(wall));

  const pdfPage = followPage(
    () => summary?.shownPage,
    async (page) => ({ image: await fetchPageImage(wall.code, page), page }),
  );
  const pdfLabel = $derived.by(() => {
    const page = pdfPage.content?.page ?? summary?.shownPage;
    return pageText('slide', { number: page === undefined ? 0 : slideNumberOf(page) });
  });

  const hasPdfPage = $derived(
    pdfPage.content !== null || (summary?.shownPage?.isReady === true && !pdfPage.isOverdue),
  );

  // A question may follow any page, and the wall would be empty while its part loads.
  $effect(() => {
    if (hasPdfPage) loadPollWithSlide().catch(() => undefined);
  });

  // Back may lead to an earlier result at any time, and must not wait for a download.
  const hasResults = $derived((summary?.act ?? 1) > 1 || isRevealed(classroom.phase ?? 'lobby'));
  $effect(() => {
    if (hasResults && !isSolo) loadEarlierResult().catch(() => undefined);
  });

  const newAddress = new NewAddress();
  $effect(() => newAddress.see(live.joinUrls[0] ?? null));
  onDestroy(() => newAddress.close());

  const url = $derived(live.joinUrls[0] ?? location.origin + pathOf({ name: 'join', code: wall.code }));
  const isLocked = $derived.by(() => {
    // The simulation is mutated in place, so it is `entries` that announces the command.
    void live.entries;
    return live.simulation?.class.locked === true;
  });
  const join = $derived({ code: formatRoomCode(wall.code), url, isNewAddress: newAddress.isNew, isLocked });
  const title = $derived(summary?.plan === undefined ? '' : planTitle(summary.plan));
  const origin = $derived(new URL(url).origin);
  /** A goal in free play stays in sight while the class tries to reach it. In a lesson, the slide shows it. */
  const goal = $derived(
    slide === null && question?.is === 'closed' && question.kind === 'goal' ? question.text : null,
  );
  const stopped = $derived.by(() => {
    if (live.failure !== null) return t('failed', { why: live.failure });
    if (status.kind === 'refused') return connectionRefusalText(status);
    return status.kind === 'gone' ? goneText(status.reason) : null;
  });
  const replay = $derived(status.kind === 'refused' ? (status.closed?.recording ?? null) : null);
  /** A class that cannot be resumed is refused too, with an obstacle. */
  const hasEnded = $derived(status.kind === 'refused' && status.closed?.obstacle === null);

  const isLoading = $derived(stopped === null && (view === 'join' ? live.simulation : mode) === null);
  $effect(() => {
    if (!isLoading && !isPreview) announceShown();
  });
</script>

<svelte:window
  onkeydown={(event) => isPreview || wall.onKey(event)}
  onpointermove={() => isPreview || wall.onPointer()}
/>

{#snippet endingScreen(id: string, ending: Ending | null)}
  {#await loadEnding()}
    <Notice><p>{common('loading')}</p></Notice>
  {:then { default: EndingScreen }}
    <EndingScreen {id} {ending} {origin} />
  {:catch}
    <LoadFailed />
  {/await}
{/snippet}

<div class={['screen', { still: wall.cursorHidden, one: view === 'one', isPreview }]} data-wall>
  {#if stopped !== null}
    {#await replay === null || !hasEnded ? null : fetchEnding(wall.code)}
      <Notice><p>{stopped}</p></Notice>
    {:then ending}
      {#if replay !== null && ending !== null}
        {@render endingScreen(classroomOf(replay), ending)}
      {:else}
        <Notice>
          <p>{stopped}</p>
          {#if replay !== null}
            <Button size="l" href={storyPath(classroomOf(replay))}>
              {t('replay')}
            </Button>
          {/if}
        </Notice>
      {/if}
    {/await}
  {:else}
    {#if view === 'results' && wall.endedClass !== null}
      {@render endingScreen(wall.endedClass, classroom.ending)}
    {:else if wall.isSavedNoticeShown}
      {#await loadMeetingEnding() then { default: MeetingEnding }}
        <MeetingEnding ending={wall.meetingEnding} {title} code={join.code} />
      {:catch}
        <Notice><p>{t('saved')}</p></Notice>
      {/await}
    {:else if view === 'earlier-result' && earlier !== null}
      {#await loadEarlierResult() then { default: EarlierResult }}
        <EarlierResult screen={earlier} plan={title} {join} />
      {:catch}
        <LoadFailed />
      {/await}
    {:else if view === 'earlier-poll' && wall.classroom.poll !== null}
      {#await loadPollWithSlide() then { default: PollWithSlide }}
        <PollWithSlide
          poll={wall.classroom.poll}
          {join}
          image={pdfPage.content?.image ?? null}
          label={pdfLabel}
        />
      {:catch}
        <LoadFailed />
      {/await}
    {:else if view === 'interlude' && earlier === null && summary?.interlude?.kind === 'stopped'}
      <Stopped part={summary.interlude.part} {join} />
    {:else if view === 'interlude' && hasPdfPage}
      <SlidePicture
        image={pdfPage.content?.image ?? null}
        label={pdfLabel}
        join={summary?.isBetweenMeetings === true ? join : null}
      />
    {:else if view === 'poll' && classroom.poll !== null && pdfPage.content !== null}
      {#await loadPollWithSlide() then { default: PollWithSlide }}
        <PollWithSlide poll={classroom.poll} {join} image={pdfPage.content.image} label={pdfLabel} />
      {:catch}
        <LoadFailed />
      {/await}
    {:else if view === 'interlude' && earlier !== null}
      <Interlude plan={title} title={entryTitle(earlier.entry)} {join} />
    {:else if view === 'interlude' && summary?.interlude !== undefined}
      {const slides = $derived(summary.interlude.kind === 'slides' ? summary.interlude.title : '')}
      <Interlude plan={title} title={slides} {join} />
    {:else if view === 'act' && summary !== null}
      <NextAct
        clusters={summary.clusters}
        setup={classroom.setup}
        steps={classroom.canvas?.paintingSteps}
        whatIf={classroom.whatIfs.playing}
        {join}
      />
    {:else if view === 'join' && live.simulation !== null}
      <JoinCard {wall} {join} />
    {:else if mode === 'failed'}
      <LoadFailed />
    {:else if mode !== null && pollWithPicture !== null}
      {#await loadPollWithPicture() then { default: PollWithPicture }}
        <PollWithPicture {wall} {join} {mode} poll={pollWithPicture} />
      {:catch}
        <LoadFailed />
      {/await}
    {:else if mode !== null && view !== 'join'}
      <!-- A step that the wall comes back to is not animated: it plays no cut or reveal again. -->
      {#key wall.pastStep}<mode.Screen {wall} {join} />{/key}
    {:else if live.simulation === null}
      <Notice><p>{t('waiting')}</p></Notice>
    {/if}
    {#if owner?.before}
      {#key owner}<NewOwner {...owner} />{/key}
    {/if}
    {#if goal !== null && !wall.isSavedNoticeShown && earlier === null}
      <p class="goal" role="status">
        <b class="text-accent">{questionText('goal')}:</b>
        <span><LessonText text={goal} inline /></span>
      </p>
    {/if}
    {#if isPreview}
      <!-- The console reports its own connection. -->
    {:else if live.simulation !== null && status.kind !== 'online'}
      <p class="strip centered" role="status">{t('offline')}</p>
    {:else if !live.instructorHere && !isSolo && summary?.ended !== true && !wall.isSavedNoticeShown}
      <p class="strip mild centered" role="status">{t('instructorAway')}</p>
    {/if}
    <!-- It lies over the picture, so that no cut or reveal plays again when it ends. -->
    {#if summary?.isBlank === true}<div class="blank" data-blank></div>{/if}
  {/if}
</div>

<style>
  .screen {
    --wall-text: clamp(24px, 3.2vh, 48px);
    --wall-small: clamp(20px, 2.6vh, 36px);
    position: relative;
    height: 100%;
    display: grid;
    /* Trouble with the connection has a row of its own: it must not lie over the legend. */
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    grid-auto-rows: auto;
    overflow: hidden;
    isolation: isolate;
    background: var(--ground);
  }
  .isPreview {
    --wall-text: var(--text-m);
    --wall-small: var(--text-s);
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
  .strip {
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
  .blank {
    position: absolute;
    inset: 0;
    z-index: 10;
    background: black;
  }
</style>
