<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { widthOf } from '#shared/text/width.ts';
  import Requests from '#client/src/diagrams/stage/marks/Requests.svelte';
  import NodeCopy from '#client/src/diagrams/stage/parts/NodeCopy.svelte';
  import NodeDisc from '#client/src/diagrams/stage/parts/NodeDisc.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { Narration } from '#client/src/ui/narration.ts';
  import { describeKnowledge, describeOwnState } from './describe.ts';
  import { knowledgeOf } from './knowledge.ts';
  import { t } from './messages.ts';
  import type { KnowledgeSource } from './model.ts';
  import PeerColumn from './PeerColumn.svelte';
  import Wires from './Wires.svelte';

  /** What the student's node knows: the other nodes above, and its own copy and request below. */
  type Props = {
    readonly source: KnowledgeSource;
    /** During a goal, the request form shows the latest request, and needs part of the screen. */
    readonly isAboveForm: boolean;
  };
  const { source, isAboveForm }: Props = $props();

  const COLUMNS_MAX = 5;
  const CROWDED_COLUMNS = 4;
  /** About this many letters fit across the picture. */
  const ROW_LETTERS = 42;
  /** The room around a name, in letters. */
  const NAME_PADDING = 3;
  const id = $props.id();

  const knowledge = $derived.by(() => {
    const whole = knowledgeOf(source);
    return isAboveForm ? { ...whole, request: null } : whole;
  });
  const { peers, self, title, request, line } = $derived(knowledge);
  const rows = $derived.by(() => {
    const longest = Math.max(0, ...peers.flatMap(({ label }) => label.split(' ').map(widthOf)));
    const fitting = Math.min(COLUMNS_MAX, Math.max(2, Math.floor(ROW_LETTERS / (longest + NAME_PADDING))));
    return Math.max(1, Math.ceil(peers.length / fitting));
  });
  const columns = $derived(Math.max(1, Math.ceil(peers.length / rows)));

  const slide = $derived(source.activity.step?.slide);
  const ownState = $derived(describeOwnState(knowledge));
  const stateAtStart = $derived.by(() => {
    void slide;
    return untrack(() => ownState);
  });
  // While the cluster runs, the picture changes faster than anybody can listen.
  const isSettled = $derived(source.activity.isPaused || isAboveForm);
  const narration = new Narration();
  $effect(() => {
    const hasChanged = ownState !== stateAtStart;
    if (isSettled) narration.update([line.news, hasChanged ? ownState : null], String(slide));
  });
  onDestroy(() => narration.stop());
</script>

<section class={['v-stack contained', { compact: isAboveForm }]} aria-labelledby={id}>
  <div class={['figure', { crowded: columns >= CROWDED_COLUMNS, crowned: self.isLeader }]} data-figure>
    <h3 {id}>{t('title')}</h3>
    <div aria-hidden="true">
      {#if peers.length > 0}
        <div class={['peers', { boxed: rows > 1 }]} style:--columns={columns}>
          {#each peers as peer (peer.ids[0])}<PeerColumn {peer} />{/each}
        </div>
        <!-- Lines to several rows would cross the lower ones, so those rows share one line. -->
        <Wires peers={rows > 1 ? [{ isSilent: false, told: null, sent: null }] : peers} />
      {/if}
      <div class="self">
        <div class="disc" data-box>
          <NodeDisc id={source.nodeView.id} label={self.label} node={self} isOutvoted={false} />
        </div>
        <b class="text-accent">{t('you')}</b>
      </div>
      <div class="cards">
        <div class="own" data-box>
          <b class="text-soft"><LessonText text={title} inline /></b>
          <NodeCopy node={self} isRoomy />
        </div>
        {#if request !== null}
          {const { waitedMs } = $derived(request)}
          <div class="sent" data-box>
            <Requests
              requests={[request]}
              isNamed={false}
              showsVerdicts
              acknowledgementsOf={() => 0}
              stateOf={() => ({ waitedMs })}
            />
          </div>
        {/if}
      </div>
    </div>
    <ul class="unseen">
      {#each describeKnowledge(knowledge) as fact, i (i)}
        <li><LessonText text={fact} inline /></li>
      {/each}
    </ul>
  </div>
  <p><LessonText text={line.text} /></p>
</section>

<style>
  .figure {
    --disc: 2.6em;
    --pill-padding: 0.45em;
    --facts-height: 2.7em;
    --wires-height: clamp(2.5em, 100vh - 38.25rem, 5em);
    position: relative;
    margin-inline: calc(-1 * var(--space-1));
    padding: 0.55em 0.4em 0.6em;
    border-radius: var(--radius-l);
    background: var(--sunken);
    font-size: clamp(0.75rem, 4vw, 1.0625rem);
    line-height: 1.15;
    text-align: center;
  }
  .crowded,
  .compact .figure {
    font-size: clamp(0.75rem, 3.6vw, 1rem);
  }
  .compact .figure {
    --facts-height: 1.5em;
    --wires-height: clamp(1.5em, 100vh - 44rem, 5em);
  }
  .crowded {
    --told-flow: column;
    --pill-padding: 0.25em;
  }
  .crowned {
    --wires-clearance: 0.8em;
  }
  h3 {
    margin: 0 0.5em 1.05em;
    color: var(--ink-soft);
    font-size: inherit;
    font-weight: 700;
    text-align: start;
  }
  .peers {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 0.8em 0.15em;
  }
  .boxed {
    padding-top: 0.8em;
    border: 1.5px solid var(--cable);
    border-radius: var(--radius-m);
  }
  .self {
    display: grid;
    grid-template-columns: 1fr minmax(0, auto) 1fr;
    gap: 0.6em;
    align-items: center;
    margin-bottom: 0.5em;
  }
  .disc {
    grid-column: 2;
  }
  .self b {
    justify-self: start;
    white-space: nowrap;
  }
  .cards {
    display: flex;
    gap: 0.5em;
    justify-content: center;
    padding-inline: 0.2em;
  }
  .own,
  .sent {
    display: grid;
    flex: 0 1 50%;
    grid-template-columns: minmax(0, 1fr);
    min-width: 0;
  }
  .own {
    grid-template-rows: auto 1fr;
    row-gap: 0.15em;
    min-height: 5em;
    padding: 0.45em 0.4em 0.2em;
    border-radius: 0.6em;
    background: var(--surface);
  }
  .own:only-child {
    flex: 0 1 auto;
    min-width: 50%;
  }
  .compact .own {
    min-height: 0;
  }
  .sent :global(.request) {
    row-gap: 0.2em;
    max-width: none;
  }
  /* A value is never shortened, so it wraps in whatever room there is. */
  .figure :global(.chip) {
    max-width: 100%;
  }
  .figure :global(.chip .item) {
    min-width: 0;
    white-space: break-spaces;
  }
  .figure :global(.chip.list:not(.chat)) {
    max-width: calc(100% - 0.3em);
  }
  .own :global(:is(.row, .value)) {
    max-width: 100%;
  }
  p {
    font-size: clamp(var(--text-s), 4.2vw, var(--text-m));
    line-height: 1.3;
  }
  .compact p {
    font-size: var(--text-fit-s);
  }
</style>
