<script lang="ts">
  import { cellKey } from '#shared/boards/canvas/picture.ts';
  import type { RunOutcome } from '#shared/what-if/compare-runs.ts';
  import { isErrorPart, isHarm } from '#shared/what-if/counters.ts';
  import type { Span } from '#shared/what-if/network-history.ts';
  import CanvasGrid from '#client/src/diagrams/canvas/CanvasGrid.svelte';
  import { keyName } from '#client/src/text/canvas-names.ts';
  import { runMarks } from '../boards/canvas/comparison/run-marks.ts';
  import { figureLabel, systemName, wholeSeconds, type Row } from './change-text.ts';
  import { t } from './messages.ts';

  /** One of the two runs: when it was cut, its totals, and on the canvas its picture. */
  type Props = {
    readonly title: string;
    readonly run: RunOutcome;
    readonly span: Span;
    readonly figures: readonly Row[];
    readonly hiddenPictures: readonly number[];
  };
  const { title, run, span, figures, hiddenPictures }: Props = $props();

  const NAMED_CELLS_MAX = 8;

  const id = $props.id();
  const { painting, cuts } = $derived(run);
  const marks = $derived(painting === undefined ? [] : runMarks(painting));
  const system = $derived(systemName(run.system, painting !== undefined));
  const cutMs = $derived(cuts.reduce((sum, { from, until }) => sum + until - from, 0));
  const pictureLabel = $derived.by(() => {
    const cells = [...new Set(marks.map(({ cell }) => cell))];
    if (painting === undefined || cells.length === 0) return t('picture');
    const names = cells.slice(0, NAMED_CELLS_MAX).map((cell) => keyName(cellKey(painting.picture, cell)));
    if (cells.length > names.length) names.push(t('moreCells', { count: cells.length - names.length }));
    return t('harmedCells', { cells: names.join('; ') });
  });

  function percentOf(ms: number): string {
    return `${(100 * ms) / (span.until - span.from)}%`;
  }
</script>

<section aria-labelledby={id}>
  <div class="title">
    <h2 {id}>{title}</h2>
    <p class="text-soft">
      {cutMs === 0 ? t('neverCut', { system }) : t('cutFor', { system, seconds: wholeSeconds(cutMs) })}
    </p>
  </div>
  <div class="strip">
    {#each cuts as { from, until } (from)}
      <span style:left={percentOf(from - span.from)} style:width={percentOf(until - from)}></span>
    {/each}
  </div>
  <div class="room">
    <div class={['body', { hasPicture: painting !== undefined }]} style:--rows={figures.length}>
      {#if painting !== undefined}
        {#if hiddenPictures.includes(painting.picture.number)}
          <p class="picture hidden centered">{t('hidden')}</p>
        {:else if painting.copies !== undefined}
          <div class={['copies', { hasTwoRows: painting.copies.length > 2 }]}>
            {#each painting.copies as { name, colours } (name)}
              <figure>
                <figcaption>{t('copyOf', { group: name })}</figcaption>
                <CanvasGrid size={painting.picture.size} {colours} marks={[]} />
              </figure>
            {/each}
          </div>
        {:else}
          <div class="picture" role="img" aria-label={pictureLabel}>
            <CanvasGrid
              size={painting.picture.size}
              colours={painting.colours}
              {marks}
              isDimmed={marks.length > 0}
            />
          </div>
        {/if}
      {/if}
      <ul>
        {#each figures as figure (figure)}
          {const count = $derived(isErrorPart(figure) ? run.errorParts[figure] : run.figures[figure])}
          <li class={{ 'text-fail': (count ?? 0) > 0 && (isErrorPart(figure) || isHarm(figure)) }}>
            {#if count === undefined}
              <b class="text-soft" role="img" aria-label={t('undecided')}>?</b>
            {:else}
              <b class="tabular">{count}</b>
            {/if}
            <span>{figureLabel(figure, count ?? 0)}</span>
          </li>
        {/each}
      </ul>
    </div>
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
    padding: 0.5em 0.8em 0.7em;
    border: 1px solid var(--line);
    border-radius: 0.7em;
    background: var(--surface);
    line-height: 1.15;
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 0.6em;
  }
  h2 {
    font-size: max(1em, 0.875rem);
    font-weight: 750;
  }
  p {
    font-size: max(0.75em, 0.75rem);
  }
  .strip {
    position: relative;
    height: 0.4em;
    overflow: hidden;
    border-radius: 0.2em;
    background: var(--line);
  }
  .strip span {
    position: absolute;
    inset-block: 0;
    background: var(--fail);
  }
  .room {
    container-type: size;
  }
  .body {
    display: grid;
    align-items: center;
    gap: 0.8em;
    height: 100%;
  }
  .hasPicture {
    grid-template: 100% / min(100cqh, 62cqw) minmax(0, 1fr);
  }
  .copies {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.4em;
  }
  .hasTwoRows {
    /* Two rows of captions must fit too. */
    max-width: calc(100cqh - 2.4em);
  }
  figure {
    margin: 0;
  }
  figcaption {
    font-size: max(0.7em, 0.75rem);
    font-weight: 650;
    white-space: nowrap;
  }
  .hidden {
    aspect-ratio: 1;
    padding: 0.5em;
    border-radius: 0.3em;
    background: var(--sunken);
    text-align: center;
  }
  ul {
    --row: calc(100cqh / var(--rows));
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-content: space-evenly;
    column-gap: 0.5em;
    height: 100%;
  }
  li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: baseline;
  }
  @supports not (grid-template-columns: subgrid) {
    li {
      grid-template-columns: inherit;
    }
  }
  b {
    font-size: min(2.6em, 0.85 * var(--row));
    font-weight: 780;
    line-height: 1;
    text-align: end;
  }
  li span {
    font-size: max(min(1em, 0.6 * var(--row)), 0.75rem);
    font-weight: 550;
  }
  @media (orientation: landscape) {
    .hasPicture li {
      grid-template-columns: minmax(0, 1fr);
    }
    .hasPicture b {
      font-size: min(2.3em, 0.55 * var(--row));
      text-align: start;
    }
    .hasPicture li span {
      font-size: max(min(0.85em, 0.3 * var(--row)), 0.75rem);
    }
  }
</style>
