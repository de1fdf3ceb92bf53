<script lang="ts">
  import type { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
  import { provideReader } from '../features/analysis/reader.ts';
  import { judgeWords as words } from '../features/analysis/words.ts';
  import Player from '../pages/replay/Player.svelte';
  import type { ReplayRun } from '../pages/replay/replay-run.svelte.ts';

  /** The replay of a report, with a way back to its text. */
  type Props = {
    readonly run: ReplayRun | null;
    readonly errorMessage: string | null;
    readonly lesson: RecordedLesson | null;
    readonly hiddenPictures: readonly number[];
  };
  let { run, errorMessage, lesson, hiddenPictures }: Props = $props();

  provideReader(() => ({ painter: null, node: null, hiddenPictures }));
</script>

<div class="page v-stack">
  <header><a href="#report">{words.backToReport}</a></header>
  {#if errorMessage !== null}<p role="alert">{errorMessage}</p>{/if}
  {#if run !== null}<main><Player {run} {lesson} /></main>{/if}
</div>

<style>
  .page {
    grid-template-rows: auto minmax(0, 1fr);
    height: 100vh;
    height: 100dvh;
    padding: var(--space-2) var(--space-4) var(--space-3);
  }
  a {
    display: inline-grid;
    place-items: center;
    min-height: var(--target);
    font-weight: 650;
  }
  main {
    min-height: 0;
  }
  @media (max-width: 900px) {
    .page {
      height: auto;
    }
  }
</style>
