<script lang="ts">
  import { onMount } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import { toggleFullScreen } from '../../../ui/full-screen.ts';
  import LobbyHint from '../connection-help/LobbyHint.svelte';
  import { prepareForMirror } from '../shell/mirrored-screen.ts';
  import ForkOptions from './ForkOptions.svelte';
  import StepButtons from './StepButtons.svelte';
  import WallView from './WallView.svelte';
  import type { LessonProps } from './props.ts';
  import { t } from './messages.ts';

  /** For a laptop that the projector mirrors: only the slide, and nothing that the class must not see. */
  let { classroom, slide, notes, joinUrl }: LessonProps & { readonly joinUrl: string } = $props();

  onMount(prepareForMirror);
</script>

<div class="mirror">
  <main><WallView {classroom} {slide} {joinUrl} /></main>
  <footer>
    <StepButtons {classroom} {slide} {notes} variant="quiet">
      <Button size="s" tone="quiet" aria-haspopup="dialog" onclick={() => (classroom.overlay = 'menu')}>
        {t('menu.open')}
      </Button>
      {#if document.fullscreenEnabled}
        <Button size="s" tone="quiet" onclick={() => void toggleFullScreen()}>{t('fullScreen')}</Button>
      {/if}
      {#if slide.section === 'lobby'}<LobbyHint {classroom} {joinUrl} isCompact />{/if}
      {#if slide.fork !== undefined && classroom.foreground !== 'poll'}
        <ForkOptions fork={slide.fork} controls={classroom.lessonControls} isCompact />
      {/if}
    </StepButtons>
  </footer>
</div>

<style>
  .mirror {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr) auto;
    min-height: 0;
    background: var(--ground);
  }
  main {
    position: relative;
    overflow: hidden;
  }
  footer {
    padding: 0 var(--space-2) 2px;
  }
</style>
