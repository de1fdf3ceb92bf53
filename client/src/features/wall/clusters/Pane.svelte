<script lang="ts">
  import type { Snippet } from 'svelte';
  import { outcomeName } from '#shared/describe/outcomes/outcome-text.ts';
  import { namedWrites } from '#shared/wire/act-result.ts';
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import type { Tone } from '../headline/headline-style.ts';
  import { pauseOf } from '../headline/pause.ts';
  import { t } from '../messages.ts';

  /** One of two clusters side by side: its picture, and what became of its writes. */
  type Props = {
    readonly cluster: ActClusterSummary;
    readonly name: string;
    /** Null until there is a picture of this cluster. */
    readonly live: LiveCluster | null;
    readonly headlineOf: (live: LiveCluster) => readonly { readonly text: string; readonly tone: Tone }[];
    readonly picture: Snippet<[LiveCluster]>;
    readonly onopen: () => void;
  };
  let { cluster, name, live, headlineOf, picture, onopen }: Props = $props();

  const ENDS = [
    ['ok', 'ok'],
    ['refused', 'fail'],
    ['unanswered', 'info'],
    ['lost', 'lost'],
  ] as const;
  const headline = $derived(live === null ? [] : headlineOf(live));
  const pause = $derived(live === null ? null : pauseOf(live));
  const writes = $derived(namedWrites(cluster.summary?.writes ?? { ok: 0, fail: 0, info: 0, lost: 0 }));
</script>

<section aria-label={name}>
  <h2>
    <button class="truncate" type="button" aria-label={t('openCluster', { name })} onclick={onopen}>
      {name}
    </button>
    {#if headline.length > 0}
      <p>
        {#each headline as { text, tone }, index (index)}<span class={tone}>{text}</span>{/each}
      </p>
    {/if}
  </h2>
  <div class="picture">
    {#if live !== null}{@render picture(live)}{/if}
    {#if pause !== null}<p class="pause">{pause}</p>{/if}
  </div>
  <ul aria-label={t('writes')}>
    {#each ENDS as [end, mark] (end)}
      <li class={[mark, { none: writes[end] === 0 }]}>
        <b><OutcomeMark outcome={mark} size="0.8em" />{writes[end]}</b>
        {mark === 'lost' ? t('lost') : outcomeName(mark)}
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    gap: 1vh;
    min-width: 0;
    min-height: 0;
    padding: 1.2vh 1.4vh;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
  }
  h2 {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 1vh;
    font-size: var(--type-l);
    font-weight: 750;
  }
  h2 button {
    min-width: 0;
    padding: 0;
    border: 0;
    background: none;
    font-weight: inherit;
  }
  h2 p {
    flex: 1 1 0;
    min-width: 45%;
    font-size: var(--wall-small);
    font-weight: 850;
    line-height: 1.1;
    text-align: right;
  }
  h2 p > span {
    margin-left: 0.4em;
  }
  .picture {
    --overhang: 0em;
    position: relative;
    min-height: 0;
    font-size: var(--wall-small);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 1vh;
  }
  li {
    padding: 0.6vh;
    border-radius: 1vh;
    background: var(--sunken);
    font-size: var(--wall-text);
    font-weight: 650;
    line-height: 1.1;
    text-align: center;
  }
  b {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.2em;
    font-size: var(--type-l);
    font-weight: 800;
  }
  .ok {
    color: var(--ok);
  }
  .fail,
  .lost {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
  .none {
    color: var(--ink-soft);
  }
  .none b {
    font-weight: 500;
  }
  .none :global(svg) {
    opacity: 0.35;
  }
  .pause {
    position: absolute;
    inset: auto 0 0;
    background: var(--surface);
    font-size: var(--wall-small);
    font-weight: 700;
    text-align: center;
  }
</style>
