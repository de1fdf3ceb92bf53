<script lang="ts">
  import type { Panel } from '#shared/boards/canvas/panels.ts';
  import { groupStyle } from '../../ui/groups.ts';
  import { markArt, paintArt, type Art } from './cell-art.ts';
  import CellArt from './CellArt.svelte';
  import MarkIcon from './MarkIcon.svelte';
  import { t } from './messages.ts';
  import type { PictureLayout } from './picture-layout.ts';
  import { HARMFUL, type Total } from './side-marks.ts';

  /** What became of one side's strokes. Each figure has the mark that such strokes have in the picture. */
  type Props = {
    readonly panel: Panel;
    readonly totals: readonly Total[];
    readonly style: PictureLayout['totalsStyle'];
    /** The group that stands for the other half of a disputed cell. */
    readonly rival: string;
    readonly isNamed: boolean;
  };
  const { panel, totals, style, rival, isNamed }: Props = $props();

  /** More figures than this are drawn smaller. */
  const LARGE_MAX = { column: 4, row: 3, list: 3, lines: 3 };
  /** Four digits at full size would touch the picture beside a column. */
  const isSmall = $derived(
    totals.length > LARGE_MAX[style] || (style === 'column' && totals.some(({ count }) => count > 999)),
  );

  /** Null if the picture does not show such strokes. */
  function artOf(kind: Total['kind']): Art | null {
    const { group } = panel;
    if (kind === 'taken' || kind === 'unclear') return null;
    if (kind === 'yours' || kind === 'kept') return paintArt([group]);
    const hasRivals = panel.cells.some(({ length }) => length > 1);
    if (kind === 'conflicting' || (kind === 'twice' && hasRivals)) return paintArt([group, rival].sort());
    if (kind === 'twice') return [...paintArt([group]), ...markArt({ kind, group }, [group], false)];
    return markArt({ kind: kind === 'late' ? 'error' : kind, group }, [], false);
  }
</script>

<div class={[style, { small: isSmall }]} data-totals={panel.name}>
  <p class={isNamed ? 'name' : 'unseen'} data-group={groupStyle(panel.group).hue}>
    <bdi translate="no">{panel.name}</bdi>
  </p>
  {#each totals as { kind, count } (kind)}
    {@const art = artOf(kind)}
    <p class={['total', { harmful: HARMFUL.includes(kind) }]} data-total={kind}>
      <b class="tabular">
        {#if art === null}<MarkIcon {kind} />{:else}<svg viewBox="-5 -5 10 10" aria-hidden="true"
            ><CellArt {art} /></svg
          >{/if}
        {count}
      </b>
      <span>{t(`total.${kind}`)}</span>
    </p>
  {/each}
</div>

<style>
  div {
    display: flex;
    font-weight: 650;
    line-height: 1.1;
    text-align: center;
  }
  .small {
    font-size: var(--type-xs);
  }
  .name {
    color: var(--group-line);
    font-size: var(--type-2xl);
    font-weight: 850;
  }
  .total {
    color: var(--ink-soft);
    font-size: var(--type-s);
  }
  .harmful {
    color: var(--fail);
  }
  b {
    display: flex;
    gap: 0.18em;
    align-items: center;
    justify-content: center;
    font-size: var(--type-3xl);
    font-weight: 850;
  }
  b :global(svg) {
    flex: none;
    width: 0.72em;
    height: 0.72em;
  }
  .column {
    flex-direction: column;
    gap: 0.9em;
    padding-inline: 0.3em;
  }
  .row {
    gap: 0.9em;
    justify-content: space-evenly;
    padding-top: 0.4em;
  }
  .row .total {
    max-width: 8em;
  }
  .row .name {
    padding-top: 0.15em;
  }
  .list {
    flex-direction: column;
    gap: 0.15em;
    padding-top: 0.4em;
  }
  .list b,
  .list .name {
    font-size: var(--type-m);
  }
  .list b {
    display: inline-flex;
  }
  .lines {
    flex-direction: column;
    justify-content: flex-end;
    height: 100%;
    container-type: size;
    text-align: start;
  }
  .lines .total {
    display: flex;
    gap: 0 0.3em;
    align-items: center;
    font-size: var(--type-xs);
  }
  .lines b {
    font-size: var(--type-l);
  }
  .lines span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* Without nodes above it, a long label has room for lines of its own. */
  @container (min-height: 4.5em) {
    .lines .total {
      flex-wrap: wrap;
    }

    .lines span {
      white-space: normal;
    }
  }
</style>
