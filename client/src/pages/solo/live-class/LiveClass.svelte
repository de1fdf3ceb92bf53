<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { boardOf } from '#shared/boards/setups.ts';
  import { roundTitleAlone } from '#shared/lessons/titles.ts';
  import { withPredictionTexts } from '#client/src/features/boards/canvas/prediction/texts.ts';
  import { LEARNING_PATH } from '#client/src/features/browser-data/learning-path.ts';
  import { pressClickerKey, watchFocusSource } from '#client/src/features/slides/clicker-keys.ts';
  import { fetchQuestions } from '#client/src/net/questions.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { whenShown } from '#client/src/ui/frame.ts';
  import { language } from '#client/src/ui/language.svelte.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { backControlOf, type LiveClassProps } from '../class-view.ts';
  import { liveRoundResultOf } from '../homework/lesson-result.ts';
  import StorageNotice from '../homework/StorageNotice.svelte';
  import LanguageButton from '../LanguageButton.svelte';
  import { recordedQuestionsOf, recordPlay, recordTask } from '../learning/record-play.ts';
  import { t as soloText } from '../messages.ts';
  import { offerPaneHost, paneUrl, type PaneHost, type PaneTarget } from '../pane-host.ts';
  import { partLabel } from '../part-label.ts';
  import RoomHeader from '../RoomHeader.svelte';
  import Guide from './Guide.svelte';
  import { LiveClassDriver } from './live-class-driver.svelte.ts';
  import { t } from './messages.ts';
  import WallFrame from '../WallFrame.svelte';

  /** A live round for one person: the wall and their phone, side by side or one at a time, and a guide. */
  const props: LiveClassProps = $props();
  const { opening, homework, learning } = untrack(() => ({ ...props }));

  /** From the first screen until the parts that are out of view load. */
  const SETTLE_MS = 500;

  const driver = new LiveClassDriver();
  const narrow = new MediaQuery('(max-width: 50rem), (max-height: 30rem)');
  let wantsWall = $state(false);
  /** Where the wall is out of view, it loads after the first screen, with which it would share the processor. */
  let needsWall = $state(false);
  let hasWall = $state(false);
  let hasPhone = $state(false);
  let phoneFrame = $state<HTMLIFrameElement>();
  /** A page that the phone has opened, such as the story. */
  let opened = $state.raw<PaneTarget | null>(null);
  /** Scrolls the phone, while its result has text that has not been on screen. */
  let scrollToUnread = $state<(() => void) | null>(null);

  const keys = $derived(props.running?.keys ?? null);
  const { node, round, prompt } = $derived(driver);
  const isPlayersTurn = $derived(driver.step?.next === 'player');
  const isAboutWall = $derived(driver.step?.isAboutWall === true);
  const title = $derived(round === null ? '' : roundTitleAlone(round.id));
  const isReady = $derived(hasPhone && (hasWall || narrow.current));
  const shown = $derived(opened !== null ? 'page' : narrow.current && wantsWall ? 'wall' : 'phone');
  const readOn = $derived(shown === 'phone' ? scrollToUnread : null);
  const detail = $derived(
    [partLabel(round?.id ?? null, homework?.parts ?? LEARNING_PATH), driver.step?.progress]
      .filter((part) => part !== undefined)
      .join(' · '),
  );

  let onsettled: () => void;
  const settled = new Promise<void>((resolve) => (onsettled = resolve));
  void settled.then(() => (needsWall = true));

  let onstarted: (host: PaneHost) => void;
  const started = new Promise<PaneHost>((resolve) => (onstarted = resolve));
  offerPaneHost({ board: boardOf(opening.setup, [opening]), cluster: opening, started });

  $effect.pre(() => {
    const { running } = props;
    if (running !== null) untrack(() => connect(running));
  });

  $effect(() => {
    if (!narrow.current || wantsWall) needsWall = true;
  });

  $effect(() => {
    if (!isReady) return;
    const timer = setTimeout(onsettled, SETTLE_MS);
    return () => clearTimeout(timer);
  });

  function connect(running: NonNullable<LiveClassProps['running']>): void {
    const host: PaneHost = {
      keys: running.keys,
      post: running.post,
      isSinglePlayer: true,
      settled,
      open: (page) => (opened = page),
      reportUnread: (scroll) => (scrollToUnread = scroll),
      links: { tool: 'cut', ontap: (link, tool) => driver.tapLink(link, tool) },
    };
    offerPaneHost(host);
    onstarted(host);
    driver.connect(running.keys);
  }

  closeOnBack(
    () => opened !== null,
    () => (opened = null),
  );
  onDestroy(() => {
    offerPaneHost(undefined);
    driver.close();
  });

  $effect(() => {
    const name = t('you');
    if (node !== null) untrack(() => void driver.showName(node, name));
  });

  $effect(() => {
    const { interlude } = driver;
    if (interlude?.kind === 'stopped') props.onstop(interlude.part);
  });

  // Where there is room for only one screen, the phone comes back for the player's turn.
  $effect(() => {
    if (isPlayersTurn && prompt !== undefined) wantsWall = false;
  });

  $effect(() => {
    if (isAboutWall) wantsWall = true;
  });

  $effect(() => {
    if (prompt !== undefined) void untrack(reportResult);
  });

  $effect(() => {
    const attempt = driver.step?.attempt ?? null;
    untrack(() => recordTask(attempt));
  });

  // The large button brings a new screen, whose headline must not start out of view.
  let wasButtonsTurn = false;
  $effect(() => {
    if (prompt === undefined) return;
    if (wasButtonsTurn) untrack(() => phoneFrame)?.contentWindow?.scrollTo(0, 0);
    wasButtonsTurn = !untrack(() => isPlayersTurn);
  });

  async function reportResult(): Promise<void> {
    const [played, isFinished] = [round, driver.step?.next === 'finished'];
    if (played === null || keys === null) return;
    const questions = await fetchQuestions(keys.code, keys.tokens[0]);
    homework?.onresult(liveRoundResultOf(played, questions, isFinished, driver.shopDesign));
    recordPlay(played.id, isFinished, recordedQuestionsOf(questions, withPredictionTexts), homework);
  }

  watchFocusSource();

  function onkeydown(event: KeyboardEvent): void {
    const isCovered = opened !== null || learning?.isCovered() === true;
    if (!isCovered) pressClickerKey(event, { next: readOn ?? (() => void driver.advance()) }, false);
  }

  async function leave(): Promise<void> {
    await reportResult();
    homework?.onleave();
    if (keys !== null) learning?.onfinish({ code: keys.code, token: keys.tokens[0] ?? '' });
  }
</script>

<svelte:head>
  <title>{title === '' ? PRODUCT_NAME : `${title} · ${PRODUCT_NAME}`}</title>
</svelte:head>
<svelte:window {onkeydown} />

<div class={['live-class', { narrow: narrow.current }]} data-shown={shown}>
  <RoomHeader
    {title}
    detail={detail === '' ? undefined : detail}
    back={backControlOf(props, () => void leave())}
    isCompact
    onresults={homework && leave}
    onstartover={props.onstartover}
  >
    {#if opened !== null}
      <Button size="s" tone="primary" onclick={() => (opened = null)}>{t('back')}</Button>
    {:else}
      <LanguageButton />
    {/if}
  </RoomHeader>
  <div class="notice">
    <StorageNotice
      storage={props.storage}
      warning={homework?.warning() ?? null}
      isHomework={homework !== null}
    />
  </div>
  <main class="wall">
    <h2 class="text-s text-soft">{t('wallCaption')}</h2>
    {#if keys !== null && needsWall}
      <WallFrame code={keys.code} title={t('wall')} onshown={() => (hasWall = true)} />
    {/if}
  </main>
  <aside class="phone" aria-label={t('phone')}>
    <h2 class="text-s text-soft"><Sentence parts={t.parts('phoneCaption', { node: node ?? '' })} /></h2>
    {#key language.chosen}
      <iframe
        bind:this={phoneFrame}
        title={t('phone')}
        src={paneUrl({ kind: 'phone', index: 0 })}
        {@attach whenShown(() => (hasPhone = true))}
        {@attach () => () => (scrollToUnread = null)}
      ></iframe>
    {/key}
  </aside>
  {#if opened !== null}
    {#key opened}<iframe class="page" title={t('story')} src={paneUrl(opened)}></iframe>{/key}
  {/if}
  <footer>
    <Guide
      {driver}
      {readOn}
      {isReady}
      finish={{ label: homework === null ? t('finish') : soloText('myResults'), press: () => void leave() }}
    >
      {#if narrow.current}
        <Button onclick={() => (wantsWall = !wantsWall)}>{wantsWall ? t('phone') : t('wall')}</Button>
      {/if}
    </Guide>
  </footer>
</div>

<style>
  .live-class {
    display: grid;
    grid-template:
      'header header' auto
      'notice notice' auto
      'wall phone' minmax(0, 1fr)
      'guide phone' auto / minmax(0, 1fr) clamp(21rem, 27vw, 26rem);
    height: 100vh;
    height: 100dvh;
    overflow: hidden;
    background: var(--sunken);
  }
  .live-class > :global(header) {
    grid-area: header;
  }
  .notice {
    grid-area: notice;
  }
  .wall,
  .phone {
    display: grid;
    grid-area: wall;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    padding: 0 var(--space-3) var(--space-3);
  }
  .phone {
    grid-area: phone;
    padding-left: 0;
  }
  h2 {
    padding: var(--space-1) 0;
    text-align: center;
  }
  iframe {
    width: 100%;
    height: 100%;
    border: 6px solid var(--ink);
    border-radius: var(--radius-l);
    background: var(--ground);
  }
  footer {
    grid-area: guide;
    padding: 0 var(--space-3) var(--space-3);
  }
  .page {
    grid-area: 3 / 1 / -1 / -1;
    border: 0;
    border-radius: 0;
  }
  .narrow {
    grid-template: 'header' auto 'notice' auto 'screen' minmax(0, 1fr) 'guide' auto / minmax(0, 1fr);
  }
  .narrow :is(.wall, .phone) {
    grid-area: screen;
    padding: 0;
  }
  .narrow .phone {
    grid-template-rows: minmax(0, 1fr);
  }
  .narrow .phone h2 {
    display: none;
  }
  .narrow iframe {
    border: 0;
    border-radius: 0;
  }
  .narrow footer {
    display: grid;
    padding: 0;
  }
  /* Hidden frames keep their size, and so their layout. */
  [data-shown='page'] :is(.wall, .phone, footer),
  [data-shown='wall'] .phone,
  .narrow[data-shown='phone'] .wall {
    visibility: hidden;
  }
  /* An upright phone needs every line. */
  @media (orientation: portrait) {
    .narrow > :global(header) {
      --target: 2.25rem;
    }
  }
  @media (orientation: landscape) {
    .narrow {
      grid-template:
        'screen header' auto 'screen notice' auto 'screen guide' minmax(0, 1fr) / minmax(0, 1fr)
        13rem;
    }
    /* The column is too narrow for the title and the part's number beside the buttons. */
    .narrow > :global(header) {
      gap: 0;
      padding-inline: var(--space-2);
    }
    .narrow > :global(header > .name) {
      flex: 1 0 100%;
      flex-direction: column;
      align-items: stretch;
      order: 1;
    }
    .narrow .page {
      grid-area: screen;
    }
  }
</style>
