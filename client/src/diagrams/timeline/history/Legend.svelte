<script lang="ts">
  import type { Timeline } from '#shared/scene/timeline/model.ts';
  import { precedenceLabel } from '../labels.ts';
  import { t } from '../messages.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import OrderArrow from './OrderArrow.svelte';
  import { precedenceOf } from './single-copy.ts';
  import Tick from './Tick.svelte';

  /** Explains the marks that a history has. Its parent is a flex container. */
  const { timeline }: { readonly timeline: Timeline } = $props();

  const precedence = $derived(precedenceOf(timeline));
  const ticks = $derived(timeline.lanes.flatMap((lane) => lane.ticks));
</script>

{#if timeline.copy?.some(({ bar }) => bar !== null)}
  <p>
    <span class="mark"><span class="dot"></span></span>{t('key.dot')}
  </p>
{/if}
{#if precedence !== null}
  <p class="text-fail">
    <span class="mark">
      <span class="arrow"><OrderArrow /></span>
    </span><LessonText text={precedenceLabel(timeline, precedence)} inline />
  </p>
{/if}
{#each [true, false] as isOk (isOk)}
  {#if ticks.some((tick) => tick.isOk === isOk)}
    <p>
      <span class="mark"><Tick {isOk} /></span>{t(isOk ? 'key.succeeded' : 'key.failed')}
    </p>
  {/if}
{/each}

<style>
  p {
    display: flex;
    gap: 0.25em;
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 1em;
    height: 1.2em;
  }
  .dot {
    width: 0.65em;
    height: 0.65em;
    border-radius: 50%;
    background: var(--ink);
  }
  .arrow {
    position: relative;
    width: 100%;
    height: 0.6em;
  }
</style>
