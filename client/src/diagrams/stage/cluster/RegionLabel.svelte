<script lang="ts">
  import type { SideReport } from '../../../../../shared/analysis/situation.ts';
  import { clusterWords as words } from './words.ts';
  import { shapePath } from '../../../ui/groups.ts';
  import { NO_GROUP, type GroupView } from './groups.ts';
  import type { Region } from './layout.ts';

  /** A group's name, and what its side can do in a word. Drawn above the bundles, which may pass behind it. */
  type Props = {
    readonly group: GroupView;
    readonly region: Region;
    readonly side: SideReport | null;
    readonly textMin: number;
    /** The width of the whole picture: no name leaves it. */
    readonly width: number;
  };
  let { group, region, side, textMin, width }: Props = $props();

  const name = $derived(words.group(group.name));
  const state = $derived(side === null ? '' : words.headline[side.state]);
  const badge = $derived(textMin * 1.5);
  /** Rough widths of words, enough to know what must be left out. */
  const nameWidth = (text: string): number => text.length * textMin * 0.66;
  const stateWidth = (text: string): number => (text === '' ? 0 : textMin * (0.6 + text.length * 0.85));
  const shown = $derived.by(() => {
    const room = 2 * (region.radius + (region.axis === 'x' ? region.half : 0)) + textMin * 2.5;
    const fits = (a: string, b: string): boolean => badge + nameWidth(a) + stateWidth(b) <= room;
    const letter = group.style.letter;
    if (fits(name, state)) return { name, state };
    if (fits(letter, state)) return { name: letter, state };
    return { name: fits(name, '') ? name : letter, state: '' };
  });
  const whole = $derived(badge + nameWidth(shown.name) + stateWidth(shown.state));
  const start = $derived(Math.max(4, Math.min(region.label.x - whole / 2, width - whole - 4)));
</script>

<g class={['label', side?.state]} data-group={group.name === NO_GROUP ? undefined : group.style.hue}>
  <path
    d={shapePath(group.style.shape, textMin * 0.5)}
    transform={`translate(${start + textMin * 0.6} ${region.label.y})`}
  />
  <text x={start + badge} y={region.label.y} dy="0.35em" font-size={textMin}>
    <tspan>{shown.name}</tspan>{#if shown.state !== ''}<tspan class="state" dx={textMin * 0.6}
        >{shown.state}</tspan
      >{/if}
  </text>
</g>

<style>
  path {
    fill: var(--group, none);
    stroke: var(--group-line, var(--line-strong));
    stroke-width: 2;
  }
  text {
    fill: var(--ink);
    font-weight: 700;
    paint-order: stroke;
    stroke: var(--ground);
    stroke-width: 5;
    stroke-linejoin: round;
  }
  .state {
    font-weight: 800;
    letter-spacing: 0.03em;
    fill: var(--info);
  }
  .quorum .state,
  .serving .state {
    fill: var(--ok);
  }
  .no-quorum .state,
  .down .state {
    fill: var(--fail);
  }
</style>
