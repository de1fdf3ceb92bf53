<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import { lineAt } from '#shared/analysis/narrative/chapters.ts';
  import { planOf } from '#shared/engine/engines.ts';
  import type { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
  import ContrastPictures from '../../features/analysis/ContrastPictures.svelte';
  import { replayWords as words } from './words.ts';
  import { spacetimeWords } from '../../diagrams/spacetime/words.ts';
  import { startTimeOf } from './start-time.ts';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import type { ViewChoice } from '../../diagrams/stage/live/views.ts';
  import ViewSelect from '../../diagrams/stage/live/ViewSelect.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { steerReplay } from './player-keys.ts';
  import CaptionBar from './CaptionBar.svelte';
  import { lastMomentOf, playedScenes, sceneAt } from './scenes.ts';
  import Pictures from './Pictures.svelte';
  import Scrubber from './Scrubber.svelte';
  import Sidebar from './Sidebar.svelte';
  import { isAnalysisTab, type AnalysisTab, type Tab } from './tab.ts';
  import Transport from './Transport.svelte';
  import { factText } from '../../text/narrative/fact-text.ts';
  import { situationText } from '../../diagrams/status/situation-text.ts';

  /** The replay player: the cluster, the timeline, and either what happened or what one node knew of it. */
  type Props = {
    readonly run: ReplayRun;
    readonly lesson: RecordedLesson | null;
    /** What the class called this part. */
    readonly title?: string | null;
    /** `at`: the moment at which to open. `node`: opens at the end, as that node knew it. */
    readonly query?: URLSearchParams;
    readonly judge?: Snippet<[AnalysisTab]>;
  };
  let { run, lesson, title = null, query, judge }: Props = $props();

  let tab: Tab = $state('story');
  let beside = $state(true);
  let stage = $state<'cluster' | 'diagram'>('cluster');
  let view = $state<ViewChoice | null>(null);
  const captions = $derived(lesson?.captions ?? null);
  const scenes = $derived(playedScenes(captions, run));
  const sceneIndex = $derived(sceneAt(scenes, run.at, run.end));
  const staging = $derived.by(() => {
    const scene = scenes[sceneIndex];
    return captions === null ? null : { labels: captions.labels, requests: captions.requests, ...scene };
  });
  onMount(() => {
    const [first] = scenes;
    const asked = parseInt(query?.get('at') ?? '');
    const opening = first === undefined ? startTimeOf(run.recording) : lastMomentOf(first, run.end);
    run.seek(Number.isNaN(asked) ? opening : asked);
    reveal(query?.get('node') ?? null);
    return run.start();
  });

  const isNarrated = $derived(run.at <= run.surveyed * run.end);
  const heading = $derived(title ?? lesson?.title ?? planOf(run.recording.header).system.title);

  /** A student comes to see what became of it all: the end, as their own node knew it, and the judge. */
  function reveal(node: string | null): void {
    if (node === null || !run.recording.header.nodes.includes(node)) return;
    run.seek(run.end);
    run.seenBy = node;
    if (judge !== undefined) tab = 'judge';
  }

  const sentence = $derived.by(() => {
    if (!isNarrated)
      return run.situation === null ? '' : situationText(accountOf(run.simulation, run.situation));
    const line = lineAt(run.lines, run.at);
    return line === null ? '' : factText(line.fact);
  });
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => {
    if (steerReplay(run, event)) event.preventDefault();
  }}
/>

<div class={['player v-stack gap-4', { judged: isAnalysisTab(tab) && tab !== 'what-if' }]}>
  <div class={['stage v-stack contained', { drawn: stage === 'diagram' || run.comparison !== null }]}>
    <div class="bar">
      <h1 class="text-l">{heading}</h1>
      {#if run.comparison === null}
        <Segmented
          label={spacetimeWords.views}
          hideLabel
          compact
          options={[
            { value: 'cluster', label: spacetimeWords.cluster },
            { value: 'diagram', label: spacetimeWords.diagram },
          ]}
          bind:value={stage}
        />
        {#if stage === 'cluster'}<ViewSelect simulation={run.simulation} bind:value={view} />{/if}
      {/if}
      {#if run.comparison !== null}
        <p class="sentence text-strong break-anywhere" role="status">{run.comparison.sentence}</p>
      {:else if scenes.length > 0}
        <CaptionBar {run} {scenes} index={sceneIndex} />
      {:else}
        <p class="sentence text-strong break-anywhere">{sentence}</p>
      {/if}
    </div>
    {#if run.comparison === null}
      <Pictures {run} {stage} {view} {staging} {beside} />
    {:else}
      <ContrastPictures comparison={run.comparison} />
    {/if}
    <div class="below" hidden={run.comparison !== null}>
      <Scrubber
        at={run.at}
        end={run.end}
        activeTime={run.activeTime}
        moments={run.moments}
        absences={run.absences}
        onseek={(at) => run.seekSoon(at)}
      />
      <Transport {run} />
      <p class="hint text-xs text-faint">
        <span class="keys">{words.keys}</span>
        {#if run.disagreement === null && run.surveyed < 1}
          {words.checking(Math.floor(run.surveyed * 100))}
        {:else if run.disagreement === null && run.recording.checkpoints.length > 0}
          <span class="unseen">{words.checked}</span>
        {/if}
      </p>
    </div>
  </div>
  <Sidebar {run} bind:tab bind:beside {judge} />
</div>

<style>
  .player {
    grid-template-columns: minmax(0, 1fr) clamp(19rem, 29vw, 28rem);
    height: 100%;
    min-height: 0;
  }
  .judged {
    grid-template-columns: minmax(0, 1fr) clamp(24rem, 42vw, 44rem);
  }
  .stage {
    grid-template-rows: auto minmax(14rem, 1fr) auto;
    min-height: 0;
    min-width: 0;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-4);
  }
  .sentence {
    flex: 1 0 100%;
    min-height: 2.5em;
    font-size: var(--text-l);
    line-height: 1.25;
  }
  .below:not([hidden]) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }
  @media (max-width: 900px) {
    .player {
      grid-template-columns: minmax(0, 1fr);
      height: auto;
    }
    .stage {
      grid-template-rows: auto auto 24rem;
    }
    /* Play stays on the first screen. */
    .bar,
    .below {
      order: -1;
    }
    .keys {
      display: none;
    }
    /* Its tools and its legend take half of that. */
    .drawn {
      grid-template-rows: auto auto 38rem;
    }
  }
</style>
