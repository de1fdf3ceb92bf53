import type { Note, SceneLink } from '#shared/scene/model.ts';
import type { Network } from '#shared/scene/message-sequence/model.ts';
import { isDivided, partsOf } from '#shared/scene/row/plan.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Elements } from '../elements.ts';
import { t } from '../messages.ts';
import { linkBetween, sideOf, type Column, type Columns } from './columns.ts';

/** Neighbouring columns that neither a group's border nor a partition divides. */
export type Panel = {
  /** The index of its first column in the row. */
  readonly start: number;
  readonly columns: readonly Column[];
  readonly title: string | null;
  /** What its sides have counted, such as a majority. */
  readonly counts: readonly Note[];
  /** The link to the panel before it, if a gap can show it. */
  readonly link: SceneLink | null;
};

/** A link that no gap can show, between two columns. */
export type Cable = {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: SceneLink;
  /** Null if another cable says the same. */
  readonly label: string | null;
};

/** The columns under one state of the network. */
export type Division = {
  readonly network: Network;
  readonly order: readonly Column[];
  readonly panels: readonly Panel[];
  readonly cables: readonly Cable[];
};

/** More cables could not be told apart. */
const CABLES_MAX = 10;

export const isCut = (link: SceneLink | null | undefined): boolean => link != null && link.cut !== 'none';

export function divide(row: Columns, { regions, sides: metered }: Elements, network: Network): Division {
  const sides = sidesOf(row, network);
  const sideAt = (column: Column): number => sides[row.columns.indexOf(column)] ?? -1;
  const regionAt = (column: Column): number => {
    const [member] = network.sides[sideAt(column)] ?? [];
    return regions.findIndex(({ nodes }) => nodes.some(({ id }) => id === member));
  };
  const rankOf = (of: (column: Column) => number, column: Column): number =>
    row.columns.findIndex((other) => of(other) === of(column));
  const parts = partsOf(network);
  const partAt = (column: Column): number =>
    parts.findIndex((nodes) => nodes.includes(network.sides[sideAt(column)]?.[0] ?? ''));
  const criteria = isDivided(network) ? [regionAt, partAt, sideAt] : [regionAt];
  const order = [...row.columns].sort(
    (a, b) => criteria.map((of) => rankOf(of, a) - rankOf(of, b)).find((difference) => difference !== 0) ?? 0,
  );
  const starts = order.flatMap((column, start) => {
    const before = order[start - 1];
    if (before === undefined) return { start, link: null };
    const between = linkBetween(network, sideAt(before), sideAt(column));
    const link =
      between === undefined || between.isSingle === true || between.label === null ? null : between;
    return link !== null || regionAt(before) !== regionAt(column) ? { start, link } : [];
  });
  const panels = starts.map(({ start, link }, i): Panel => {
    const columns = order.slice(start, starts[i + 1]?.start);
    const [region = -1] = columns.map(regionAt);
    const counts = metered.flatMap(({ nodes, meter: { text, tone } }) => {
      const own = columns.filter(({ id }) => nodes.includes(id));
      // Where only single links are down, a side can be a part of a panel.
      const isPart = !row.isCrowd && columns.some((column) => !column.isAbsent && !own.includes(column));
      const names = own.map(({ label }) => label).join(', ');
      return own.length === 0 ? [] : { tone, text: isPart ? `${names}: ${text}` : text };
    });
    return { start, columns, link, title: regions[region]?.label ?? null, counts };
  });
  return { network, order, panels, cables: cablesOf(network, order, order.map(sideAt), panels) };
}

/** The side of each column. An absent one joins its nearest neighbour, if possible without crossing a gap. */
function sidesOf({ columns, gaps }: Columns, network: Network): number[] {
  const sides = columns.map(({ id }) => sideOf(network, id));
  return sides.map((side, at) => {
    if (side >= 0) return side;
    const costOf = (other: number): number => {
      const crossed = gaps.filter((gap) => gap > Math.min(at, other) && gap <= Math.max(at, other));
      return Math.abs(other - at) + columns.length * crossed.length;
    };
    const present = [...sides.keys()].filter((other) => sides[other] !== -1);
    return sides[present.sort((a, b) => costOf(a) - costOf(b))[0] ?? at] ?? side;
  });
}

function cablesOf(
  network: Network,
  order: readonly Column[],
  sides: readonly number[],
  panels: readonly Panel[],
): Cable[] {
  const shown = [...new Set(sides)];
  const pairs = shown.flatMap((from, i) => shown.slice(i + 1).map((to) => ({ from, to })));
  const cables = pairs.flatMap(({ from, to }): Omit<Cable, 'label'>[] => {
    const [left, right] = [sides.lastIndexOf(from), sides.indexOf(to)];
    const gaps = panels.filter(({ start }) => start > left && start <= right).map(({ link }) => link);
    const link = linkBetween(network, from, to);
    const ends = { key: `cable ${from} ${to}`, from: order[left]?.id ?? '', to: order[right]?.id ?? '' };
    if (link !== undefined && gaps.includes(link)) return [];
    if (link?.isSingle === true || link?.isSlow === true) return [{ ...ends, link }];
    // A zigzag between two sides says that they are cut off from each other, so any exception needs a cable.
    if (isCut(link) === gaps.some(isCut)) return [];
    const working = {
      from,
      to,
      cut: 'none',
      isSlow: false,
      isPlanned: false,
      label: t('connected'),
    } as const;
    return [{ ...ends, link: link !== undefined && isCut(link) ? link : working }];
  });
  return cables.slice(0, CABLES_MAX).map((cable, i) => {
    const { label, isSlow } = cable.link;
    const isRepeat = !isSlow && cables.findIndex(({ link }) => link.label === label) < i;
    return { ...cable, label: isRepeat ? null : label };
  });
}
