<script lang="ts">
  import { highlightsOf, type Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
  import { classroomOf } from '../../../../shared/classroom/recording-id.ts';
  import type { ActResult } from '../../../../shared/wire/act-result.ts';
  import type { Ending } from '../../../../shared/wire/ending.ts';
  import QrCode from '../../ui/QrCode.svelte';
  import Results from '../../features/results/Results.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { isSolo } from '../../ui/site.ts';
  import { ActStories } from './act-stories.svelte.ts';
  import Learned from './Learned.svelte';
  import { wallWords as words } from './words.ts';

  /** The end of the class: what it learned or, without lessons, the story of each act; and the way to the replays. Nobody can join any more. */
  type Props = {
    readonly acts: readonly (readonly ActResult[])[];
    readonly ending: Ending | null;
    /** Where phones reach the server: `http://192.168.1.5:3000`. */
    readonly origin: string;
  };
  let { acts, ending, origin }: Props = $props();

  const stories = new ActStories();
  const results = $derived(acts.flat());
  const hasLessons = $derived(ending !== null && ending.lessons.length > 0);
  $effect(() => {
    if (!hasLessons) for (const { recording } of results) stories.load(recording);
  });

  function storyOf(recording: string): readonly Chapter[] {
    return results.length === 1 ? stories.of(recording) : highlightsOf(stories.of(recording));
  }

  const url = $derived.by(() => {
    const [first, ...others] = results;
    if (first === undefined) return origin + pathOf({ name: 'recordings' });
    const isOne = others.length === 0 && first.clusters === 1;
    if (isOne) return origin + pathOf({ name: 'replay', id: first.recording });
    return `${origin}${pathOf({ name: 'recordings' })}?class=${classroomOf(first.recording)}`;
  });
</script>

{#snippet replays()}
  <a href={url} aria-label={words.replays}
    >{#if isSolo}{words.replay}{:else}<QrCode text={url} label={words.qr(url)} />{/if}</a
  >
{/snippet}

{#if ending !== null && hasLessons}
  <main><Learned {ending} {replays} /></main>
{:else}
  <main class="acts">
    <div class={['how', { many: results.length > 2 }]}>
      <h1>{words.over}</h1>
      <Results {acts} links={false} {storyOf} />
    </div>
    <div class="replays">
      <h2>{words.replays}</h2>
      {@render replays()}
    </div>
  </main>
{/if}

<style>
  .acts {
    display: grid;
    grid-template-columns: minmax(0, 1fr) min(38vh, 24vw);
    align-items: center;
    gap: 4vw;
    height: 100%;
    min-height: 0;
    padding: 4vh 3vw;
  }
  h1 {
    margin-bottom: 2vh;
    font-size: 7vh;
  }
  .how {
    max-height: 100%;
    overflow: auto;
    font-size: 3.6vh;
  }
  .many {
    font-size: var(--wall-text);
  }
  .replays {
    display: grid;
    gap: 2vh;
    text-align: center;
  }
  h2 {
    font-size: 4.6vh;
  }
</style>
