<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { planOf } from '../../../../shared/engine/engines.ts';
  import type { RecordedLesson } from '../../../../shared/wire/recorded-lesson.ts';
  import { whyOf } from '../../diagrams/status/late.ts';
  import { clusterWords } from '../../diagrams/status/words.ts';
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

  /** The replay player: the cluster, the timeline, and either what happened or what one node knew of it. */
  type Props = {
    readonly run: ReplayRun;
    readonly lesson: RecordedLesson | null;
    readonly judge?: Snippet<[AnalysisTab]>;
  };
  let { run, lesson, judge }: Props = $props();

  let tab: Tab = $state('moments');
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
    run.seek(first === undefined ? startTimeOf(run.recording) : lastMomentOf(first, run.end));
    reveal(new URLSearchParams(location.search).get('node'));
    return run.start();
  });

  const title = $derived(lesson?.title ?? planOf(run.recording.header).system.title);

  /** A student comes to see what became of it all: the end, as their own node knew it, and the judge. */
  function reveal(node: string | null): void {
    if (node === null || !run.recording.header.nodes.includes(node)) return;
    run.seek(run.end);
    run.seenBy = node;
    if (judge !== undefined) tab = 'judge';
  }
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => {
    if (steerReplay(run, event)) event.preventDefault();
  }}
/>

<div class={['player', { judged: isAnalysisTab(tab) }]}>
  <div class={['stage', { drawn: stage === 'diagram' }]}>
    <div class="bar">
      <h1>{title}</h1>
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
      {#if scenes.length > 0}
        <CaptionBar {run} {scenes} index={sceneIndex} />
      {:else if run.situation !== null}
        <p class={['state', run.situation.headline]}>
          {clusterWords.headline[run.situation.headline]}
          <span>{whyOf(run.situation)}</span>
        </p>
      {/if}
    </div>
    <Pictures {run} {stage} {view} {staging} {beside} />
    <div class="below">
      <Scrubber
        at={run.at}
        end={run.end}
        moments={run.moments}
        absences={run.absences}
        onseek={(at) => run.seekSoon(at)}
      />
      <Transport {run} />
      <p class="hint">
        {words.keys}
        {run.disagreement !== null
          ? ''
          : run.surveyed < 1
            ? words.checking(Math.floor(run.surveyed * 100))
            : run.recording.checkpoints.length > 0
              ? words.checked
              : ''}
      </p>
    </div>
  </div>
  <Sidebar {run} bind:tab bind:beside {judge} />
</div>

<style>
  .player {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(19rem, 29vw, 28rem);
    gap: var(--space-4);
    height: 100%;
    min-height: 0;
  }
  .judged {
    grid-template-columns: minmax(0, 1fr) clamp(24rem, 42vw, 44rem);
  }
  .stage {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: auto minmax(14rem, 1fr) auto;
    gap: var(--space-2);
    min-height: 0;
    min-width: 0;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-4);
  }
  h1 {
    font-size: var(--text-l);
  }
  .state {
    font-weight: 850;
    color: var(--info);
  }
  .quorum,
  .serving {
    color: var(--ok);
  }
  .no-quorum,
  .split-brain,
  .down {
    color: var(--fail);
  }
  .state span {
    margin-left: var(--space-2);
    font-size: var(--text-s);
    font-weight: 500;
    color: var(--ink-soft);
  }
  .below {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }
  .hint {
    font-size: var(--text-xs);
    color: var(--ink-faint);
  }
  @media (max-width: 900px) {
    .player {
      grid-template-columns: minmax(0, 1fr);
      height: auto;
    }
    .stage {
      grid-template-rows: auto 24rem auto;
    }
    /* Its tools and its legend take half of that. */
    .drawn {
      grid-template-rows: auto 38rem auto;
    }
  }
</style>
