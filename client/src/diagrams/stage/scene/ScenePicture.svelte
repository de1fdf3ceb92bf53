<script lang="ts">
  import { hasRequests, miniature } from '../../../../../shared/scene/condense.ts';
  import type { Scene } from '../../../../../shared/scene/model.ts';
  import { groupStyle } from '../../../ui/groups.ts';
  import { describeScene } from './describe.ts';
  import { fitText, largestFont } from './fit.ts';
  import LinkGap from './LinkGap.svelte';
  import MeterView from '../parts/MeterView.svelte';
  import NodeCard from '../parts/NodeCard.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import RequestBubble from './RequestBubble.svelte';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import VersionTableView from '../parts/VersionTableView.svelte';

  /** Fills its box, which must have a height. `isCompact`: keep no room for requests that may come, so that text is larger. */
  const { scene, isCompact = false }: { readonly scene: Scene; readonly isCompact?: boolean } = $props();

  /** A box narrower than this, in em of the surrounding text, gets the miniature. */
  const SMALL_WIDTH = 33;
  /** With more groups, the gaps between them are narrow. */
  const LABELLED_GROUPS_MAX = 4;
  /** With more cards, those with requests get wider columns. */
  const EVEN_COLUMNS_MAX = 5;

  let content = $state<HTMLElement>();
  let size = $state({ width: 0, height: 0, em: 0 });

  const isSmall = $derived(size.width < SMALL_WIDTH * size.em && !isCompact);
  const shown = $derived(isSmall ? miniature(scene) : scene);
  const hasWideGaps = $derived(
    !isSmall &&
      shown.groups.length <= LABELLED_GROUPS_MAX &&
      (shown.groups.some(({ name }) => name !== null) || shown.links.some(({ label }) => label !== null)),
  );
  const distant = $derived(shown.links.filter(({ from, to }) => to - from > 1));
  /** Each group has a column per node and one on either side as padding; then comes the gap. */
  const starts = $derived(
    shown.groups.map((_, i) =>
      shown.groups.slice(0, i).reduce((sum, { nodes }) => sum + nodes.length + 3, 1),
    ),
  );
  const cards = $derived(shown.groups.flatMap(({ nodes }) => nodes).length);
  const hasOnlyCards = $derived(isCompact && !hasRequests(shown));
  const columns = $derived(
    shown.groups
      .map(({ nodes }) => {
        const own = nodes.map(
          ({ requests }) =>
            `minmax(min-content, ${cards > EVEN_COLUMNS_MAX && requests.length > 0 ? 1.5 : 1}fr)`,
        );
        return `0.2em ${own.join(' ')} 0.2em`;
      })
      .join(' minmax(var(--gap), min-content) '),
  );
  const endOf = (group: number): number =>
    (starts[group] ?? 1) + (shown.groups[group]?.nodes.length ?? 0) + 2;

  $effect(() => {
    const element = content;
    if (element === undefined || !('fonts' in document)) return;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      size = { width, height, em: parseFloat(getComputedStyle(element.parentElement ?? element).fontSize) };
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    // The typeface may arrive after the first measurement.
    document.fonts.addEventListener('loadingdone', measure);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', measure);
    };
  });

  $effect(() => {
    if (content === undefined || size.width === 0) return;
    fitText(content, largestFont(size, shown, isSmall ? 'small' : isCompact ? 'compact' : 'full'));
  });
</script>

<div class="scene" role="img" aria-label={describeScene(scene)}>
  <div class="content" bind:this={content} style:--gap={hasWideGaps ? '4.7em' : '1.9em'}>
    {#each distant as link (`${link.from} ${link.to}`)}
      <div class="columns" style:grid-template-columns={columns}>
        <div
          class="distant"
          class:planned={link.isPlanned}
          data-tone={link.cut !== 'none' ? 'bad' : link.isSlow ? 'warning' : 'plain'}
          style:grid-column="{starts[link.from]} / {endOf(link.to)}"
        >
          <span
            >{#if link.cut !== 'none'}<SceneIcon name="refused" />{/if}{link.label}</span
          >
        </div>
      </div>
    {/each}
    <div class="columns cluster" class:filled={hasOnlyCards} style:grid-template-columns={columns}>
      {#each shown.groups as group, i (i)}
        {@const start = starts[i] ?? 1}
        {@const span = `${start} / ${endOf(i)}`}
        {@const link = shown.links.find(({ from, to }) => from === i && to === i + 1)}
        <div class="group" data-group={group.name === null ? undefined : groupStyle(group.name).hue}>
          <div class="ground" style:grid-column={span}></div>
          <div class="title" style:grid-column={span}>{group.label}</div>
          {#each group.nodes as node, j (node.ids[0])}
            <div class="node" style:grid-column={start + 1 + j}><NodeCard {node} /></div>
            <div class="requests" style:grid-column={start + 1 + j}>
              {#each node.requests as request (request.id)}
                <RequestBubble {request} namesSender={node.ids.length > 1} />
              {/each}
            </div>
          {/each}
          {#if group.meter !== null}
            <div class="tally" style:grid-column={span}><MeterView meter={group.meter} isInline /></div>
          {/if}
        </div>
        {#if link !== undefined}
          <div class="link" style:grid-column={endOf(i)}>
            <LinkGap {link} isNarrow={!hasWideGaps} />
          </div>
        {/if}
      {/each}
    </div>
    {#if shown.versions !== null}<VersionTableView table={shown.versions} />{/if}
    {#if shown.meter !== null || shown.summary.length > 0}
      <div class="summary">
        {#if shown.meter !== null}<MeterView meter={shown.meter} isInline />{/if}
        {#each shown.summary as note, i (i)}<NoteLine {note} />{/each}
      </div>
    {/if}
  </div>
</div>

<style>
  .scene {
    --move: 450ms;
    position: relative;
    width: 100%;
    height: 100%;
    overflow: hidden;
    color: var(--ink);
    line-height: 1.18;
    text-align: center;
    overflow-wrap: normal;
  }
  @media (prefers-reduced-motion: reduce) {
    .scene {
      --move: 0s;
    }
  }
  .scene :global([data-tone='plain']) {
    --tone: var(--ink-soft);
  }
  .scene :global([data-tone='good']) {
    --tone: var(--ok);
  }
  .scene :global([data-tone='warning']) {
    --tone: var(--info);
  }
  .scene :global([data-tone='bad']) {
    --tone: var(--fail);
  }
  .content {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
  }
  .columns {
    display: grid;
    flex: none;
  }
  .cluster {
    flex: 1 1 0;
    grid-template-rows: min-content minmax(min-content, 6.5em) minmax(min-content, 1fr) min-content;
    min-height: 0;
  }
  .filled {
    --note-gap: 0.35em;
    grid-template-rows:
      minmax(min-content, 1fr) minmax(min-content, 11em) minmax(min-content, 1fr)
      min-content;
  }
  .group {
    --edge: var(--line-strong);
    --tint: var(--sunken);
    display: contents;
  }
  .group[data-group] {
    --edge: var(--group-line);
    --tint: var(--group-tint);
  }
  .ground,
  .link {
    grid-row: 1 / 5;
  }
  .ground {
    border-radius: 0.8em;
    background: var(--tint);
  }
  .title {
    grid-row: 1;
    padding: 0.25em;
    color: var(--edge);
    font-weight: 700;
  }
  .node {
    grid-row: 2;
    padding: 0 0.22em;
  }
  .requests {
    display: flex;
    flex-direction: column;
    grid-row: 3;
    gap: 0.2em;
    padding: 0.6em 0.15em 0.3em;
  }
  .filled .requests {
    padding: 0.25em;
  }
  .tally {
    grid-row: 4;
    padding: 0 0.3em 0.3em;
  }
  .distant {
    display: flex;
    align-items: flex-start;
    justify-content: center;
    height: 1em;
    margin: 0.65em 2.5em 0;
    border: 0.16em solid;
    border-bottom: 0;
    border-radius: 0.8em 0.8em 0 0;
    color: var(--tone);
    font-weight: 700;
  }
  .distant.planned {
    border-style: dashed dashed none;
  }
  .distant span {
    margin-top: -0.7em;
    padding: 0 0.5em;
    border-radius: 0.6em;
    background: var(--ground);
    white-space: nowrap;
  }
  .summary {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 1.5em;
    align-items: center;
    justify-content: center;
    padding-top: 0.35em;
  }
</style>
