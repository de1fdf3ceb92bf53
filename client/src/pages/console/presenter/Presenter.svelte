<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
  import Button from '../../../ui/Button.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import LobbyHint from '../connection-help/LobbyHint.svelte';
  import ConsoleFrame from '../shell/ConsoleFrame.svelte';
  import Notes from './Notes.svelte';
  import Progress from './Progress.svelte';
  import StepButtons from './StepButtons.svelte';
  import WallView from './WallView.svelte';
  import type { LessonProps } from './props.ts';
  import { t } from './messages.ts';

  /** The console during a lesson: the wall, the teacher's notes, Back and Next. */
  type Props = LessonProps & {
    readonly joinUrl: string;
    readonly isLinkSaved: boolean;
    /** Problems of the server or the class. */
    readonly alerts: Snippet;
  };
  let { classroom, slide, notes, joinUrl, isLinkSaved, alerts }: Props = $props();

  const { code } = $derived(classroom);
  const index = $derived(slide.index);
  let main = $state<HTMLElement>();
  let notesPane = $state<HTMLElement>();

  $effect(() => {
    void index;
    // The notes scroll on a laptop, and all of `main` on a phone.
    for (const scroller of [main, notesPane]) if (scroller !== undefined) scroller.scrollTop = 0;
  });
</script>

<ConsoleFrame
  title={slide.lesson.title}
  facts={t('facts', {
    count: classroom.summary?.students ?? 0,
    minutes: slide.lesson.minutes,
    code: formatRoomCode(code),
  })}
  {alerts}
>
  {#snippet links()}
    <span class="wide">
      <Button size="s" tone="quiet" href={pathOf({ name: 'screen', code })} target="_blank">
        {t('openWall')}
      </Button>
      <Button size="s" tone="quiet" onclick={() => (classroom.view = 'mirror')}>{t('mirror')}</Button>
      {#if classroom.foreground !== 'poll'}<Button
          size="s"
          tone="quiet"
          onclick={() => classroom.lessonControls.whatIf([])}>{t('whatIf')}</Button
        >{/if}
    </span>
    <Button size="s" tone="quiet" onclick={() => (classroom.view = 'controls')}>{t('allControls')}</Button>
    <Button size="s" aria-haspopup="dialog" onclick={() => (classroom.overlay = 'menu')}>
      {t('menu.open')}
    </Button>
  {/snippet}
  <main bind:this={main}>
    <div class="stage">
      <section class="wall" aria-label={t('wall')}><WallView {classroom} {slide} {joinUrl} /></section>
      <Progress sections={notes.sections} current={slide.section} isByHand={classroom.deciding !== null} />
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <section class="notes" bind:this={notesPane} aria-label={t('notes')} tabindex="0" data-scrolls>
      {#if slide.section === 'lobby'}<LobbyHint {classroom} {joinUrl} />{/if}
      <Notes {classroom} {slide} {notes} />
      {#if !isLinkSaved && slide.section === 'lobby' && classroom.foreground !== 'poll'}
        <div>
          <Button size="s" onclick={() => (classroom.overlay = 'private-link')}
            >{t('menu.privateLink')}</Button
          >
        </div>
      {/if}
    </section>
  </main>
  {#snippet footer()}
    <StepButtons {classroom} {slide} {notes} variant="bar">
      <span class="wide leave">
        {#if notes.next.does === 'end'}
          <Button onclick={() => void classroom.lessonControls.leave('free-play')}
            >{t('menu.freePlay')}</Button
          >
        {:else if classroom.foreground !== 'poll'}
          <Button onclick={() => void classroom.lessonControls.leave('restart')}>{t('menu.restart')}</Button>
        {/if}
      </span>
    </StepButtons>
  {/snippet}
</ConsoleFrame>

<style>
  .wide {
    display: flex;
    flex: none;
    gap: var(--space-1);
  }
  main {
    display: grid;
    grid-template-columns: minmax(0, 13fr) minmax(0, 7fr);
    grid-template-rows: minmax(0, 1fr);
    gap: var(--space-5);
    padding: var(--space-4) var(--gutter);
  }
  .stage {
    display: grid;
    align-content: start;
    justify-items: center;
    gap: var(--space-4);
    container-type: size;
  }
  .stage > :global(*) {
    width: min(100cqw, (100cqh - 3rem) * 16 / 9);
  }
  .wall {
    position: relative;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  .notes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-4);
    overflow-y: auto;
  }
  @media (max-width: 64rem) {
    .leave {
      display: none;
    }
  }
  /* On a phone, the wall and the notes scroll together between the header and the buttons. */
  @media (max-width: 64rem) and (orientation: portrait) {
    main {
      display: block;
      padding-block: var(--space-2);
      overflow-y: auto;
    }
    .stage {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--space-2);
      margin-bottom: var(--space-2);
      container-type: normal;
    }
    .stage > :global(*) {
      width: 100%;
    }
    .notes {
      overflow-y: visible;
    }
  }
  @media (max-width: 44rem) {
    .wide {
      display: none;
    }
  }
</style>
