<script lang="ts">
  import { clusterWords as words } from './words.ts';
  import { shapePath, type GroupStyle } from '../../../ui/groups.ts';
  import Glyph from './Glyph.svelte';
  import type { ShownValue } from './node-values.ts';
  import type { NodeView } from './network-view.ts';
  import { signOf } from './roles.ts';

  /** One node: its group's shape and hue, its id, and signs for what it is and what befell it. */
  type Props = {
    readonly node: NodeView;
    readonly appearance: GroupStyle;
    readonly grouped: boolean;
    readonly radius: number;
    readonly name: string | undefined;
    readonly textMin: number;
    readonly selected: boolean;
    /** The ids of all nodes have room; leaders and the chosen node are named in any case. */
    readonly labelled: boolean;
    /** Words have room under all nodes. Where they have none, a role's or a state's sign says the same. */
    readonly worded: boolean;
    /** A stripe for each key that the node holds, in its value's colour. */
    readonly held: ReadonlyMap<string, readonly ShownValue[] | null> | undefined;
  };
  let { node, appearance, grouped, radius, name, textMin, selected, labelled, worded, held }: Props =
    $props();

  const sign = $derived(node.state === 'up' ? signOf(node.role) : null);
  const leads = $derived(sign === 'crown');
  const stands = $derived(sign === 'ballot');
  /** Over a node is the name of the next one. A crown stands there only where there are no names. */
  const isOver = $derived((leads && name === undefined) || radius < 18);
  const signAt = $derived(isOver ? -radius * 1.22 : -radius * 0.62);
  const fontSize = $derived(Math.max(textMin, Math.min(radius * 0.62, 34)));
  const under = $derived.by(() => {
    if (radius * 0.62 < textMin) return '';
    const state =
      node.state === 'crashed'
        ? words.crashed
        : node.state === 'paused'
          ? words.paused
          : sign !== null
            ? words.role(node.role)
            : '';
    const room = Math.floor((radius * 2.6) / (textMin * 0.56));
    if (name === undefined) return worded && state.length <= room ? state : '';
    return name.length <= room ? name : `${name.slice(0, Math.max(1, room - 1))}…`;
  });
  const badge = $derived(Math.max(radius * 0.3, 7));
  const stripes = $derived(
    [...(held ?? [])].flatMap(([key, values]) =>
      values === null
        ? [{ key, colour: null, is: 'none' }]
        : values.map(({ colour }, i) => ({
            key: `${key} ${i}`,
            colour,
            is: colour === null ? 'blank' : 'full',
          })),
    ),
  );
  /** Ids fill small nodes: there it hangs below. */
  const isLow = $derived(radius < textMin * 1.1);
  const chip = $derived({
    side: radius * (isLow ? 0.5 : 0.62),
    width: stripes.length < 2 ? radius * 0.62 : Math.min(radius * 1.5, radius * 0.36 * stripes.length),
  });
</script>

<g
  class={['mark', node.state, node.known, { leads, stands, small: radius < 18 }]}
  data-group={grouped ? appearance.hue : undefined}
>
  {#if selected}<path class="chosen" d={shapePath(appearance.shape, radius + 9)} />{/if}
  {#if node.isolated}<circle class="lonely" r={radius * 1.32} />{/if}
  <path class="body" d={shapePath(appearance.shape, radius)} stroke-width={Math.max(2.5, radius * 0.16)} />
  {#if node.state === 'crashed'}
    <g class="gone"><Glyph name="cross" x={0} y={0} size={radius * 0.8} /></g>
  {/if}
  {#if labelled || leads || selected}<text class="id" font-size={fontSize} dy="0.36em">{node.id}</text>{/if}
  {#if sign !== null}
    <g class={['sign', { over: isOver }]}
      ><Glyph
        name={sign}
        x={0}
        y={signAt}
        size={Math.max(radius * (leads ? (isOver ? 0.42 : 0.32) : 0.26), 7)}
      /></g
    >
  {/if}
  {#if node.state === 'paused'}
    <g class="badge pause" transform={`translate(${radius * 0.78} ${radius * 0.72})`}>
      <circle r={badge} /><Glyph name="pause" x={0} y={0} size={badge * 0.55} />
    </g>
  {/if}
  {#if node.isolated}
    <g class="badge scissors" transform={`translate(${-radius * 0.94} ${radius * 0.94})`}>
      <circle r={badge} /><Glyph name="scissors" x={0} y={0} size={badge * 0.62} />
    </g>
  {/if}
  {#if node.seat === 'away'}
    <g class="badge away" transform={`translate(${-radius * 0.86} ${-radius * 0.78})`}>
      <rect x={-badge} y={-badge} width={2 * badge} height={2 * badge} rx={badge * 0.3} />
      <Glyph name="plug" x={0} y={0} size={badge * 0.6} />
    </g>
  {/if}
  {#if node.siblings > 0}
    <g class="badge conflict" transform={`translate(${radius * 0.86} ${-radius * 0.8})`}>
      <path d={shapePath('diamond', badge * 1.15)} />
      <Glyph name="conflict" x={0} y={0} size={badge * 0.62} />
    </g>
  {/if}
  {#if stripes.some(({ is }) => is !== 'none')}
    <g
      class="holds"
      transform={`translate(${isLow ? -chip.width / 2 : radius * 1.12 - chip.width} ${radius * (isLow ? 0.72 : 0.46)})`}
    >
      {#each stripes as { key, colour, is }, index (key)}
        <rect
          class={is}
          x={(index * chip.width) / stripes.length}
          width={chip.width / stripes.length}
          height={chip.side}
          fill={colour}
        />
      {/each}
      <rect class="frame" width={chip.width} height={chip.side} rx={chip.side * 0.16} />
    </g>
  {/if}
  {#if under !== ''}
    <text class="under" y={radius * 1.16} dy="0.9em" font-size={textMin}>{under}</text>
  {/if}
</g>

<style>
  .body {
    fill: var(--surface);
    stroke: var(--group, var(--ink-faint));
    stroke-linejoin: round;
  }
  .small.up .body {
    fill: var(--group, var(--ink-faint));
    stroke: var(--group-line, var(--ink-faint));
  }
  .id {
    fill: var(--ink);
    font-weight: 750;
  }
  .leads.up .body {
    fill: var(--group-line, var(--ink-soft));
    stroke: var(--group, var(--ink-faint));
  }
  .leads:not(.small) .id {
    fill: var(--surface);
    stroke: none;
  }
  .stands .body {
    stroke-dasharray: 9 5;
  }
  .sign {
    color: var(--ink);
  }
  .leads.up .sign:not(.over) {
    color: var(--surface);
  }
  .crashed .body {
    fill: var(--sunken);
    stroke: var(--line-strong);
    stroke-dasharray: 5 6;
  }
  .crashed .id {
    fill: var(--ink-soft);
  }
  .gone {
    color: var(--fail);
    opacity: 0.55;
  }
  .paused .body {
    fill: var(--sunken);
  }
  .old .body,
  .never .body {
    fill: var(--sunken);
    stroke: var(--line-strong);
  }
  .never .body {
    stroke-dasharray: 4 9;
  }
  .chosen {
    fill: none;
    stroke: var(--focus);
    stroke-width: 4;
    stroke-linejoin: round;
  }
  .lonely {
    fill: none;
    stroke: var(--fail);
    stroke-width: 2.5;
    stroke-dasharray: 3 8;
    stroke-linecap: round;
  }
  text {
    text-anchor: middle;
    paint-order: stroke;
    stroke: var(--surface);
    stroke-width: 3;
    stroke-linejoin: round;
  }
  .under {
    fill: var(--ink);
    font-weight: 700;
  }
  .holds .blank {
    fill: var(--surface);
  }
  .holds .none {
    fill: var(--line-strong);
  }
  .holds .frame {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .badge {
    color: var(--surface);
  }
  .badge circle,
  .badge rect,
  .badge > path {
    stroke: var(--surface);
    stroke-width: 2;
  }
  .pause circle {
    fill: var(--ink-soft);
  }
  .scissors circle {
    fill: var(--fail);
  }
  .away rect {
    fill: var(--system);
  }
  .away {
    color: var(--on-system);
  }
  .conflict > path {
    fill: var(--info);
  }
</style>
