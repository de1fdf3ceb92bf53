import { isNetworkBand, type Band, type Bar, type Timeline } from '#shared/scene/timeline/model.ts';
import { widthOf } from '#shared/text/width.ts';
import { timeLabel } from './labels.ts';
import { t } from './messages.ts';
import { Moments, sidesOf, tracksOf } from './moments.ts';

/* Lays out a timeline with time running to the right. All lengths are in em. */

export type Size = { readonly width: number; readonly height: number };
export type Box = Size & { readonly x: number; readonly y: number };
/** The measured size of a text, by its key. */
export type Measure = (key: string) => Size;

export type Layout = {
  /** The size of its text, relative to the surrounding text. */
  readonly scale: number;
  /** By the keys of `textKey`. */
  readonly texts: ReadonlyMap<string, Box>;
  readonly shapes: readonly (Box & { readonly kind: string })[];
  readonly axis: readonly { readonly x: number; readonly y: number; readonly text: string }[];
};

/** Where a request's label and details go, from the roomiest arrangement to the flattest. */
const ARRANGEMENTS = [
  { label: 'above', details: 'below' },
  { label: 'above', details: 'after' },
  { label: 'after', details: 'after' },
] as const;
type Arrangement = (typeof ARRANGEMENTS)[number];

const GROWTH = { max: 1.5, room: 1.1 };
const LINE = 1.2;
const BAR = 1.5;
const TICKS = 0.8;
const GAP = 0.3;
/** The least distance between two moments, so that their order can be seen. */
const STEP = 0.25;
const LANE_GAP = { min: 0.2, max: 1.6 };
/** A longer pause takes no more room than this. Milliseconds. */
const PAUSE_MAX = 20_000;
/** A pause gets a break mark from this length and this much compression on. */
const BREAK = { ms: 200, factor: 2 };
/** The width of a digit, for the axis. */
const DIGIT = 0.62;

export const textKey = (
  part: 'name' | 'label' | 'core' | 'details' | 'band' | 'copy',
  id: string | number,
): string => `${part} ${id}`;

/** Text shrinks until it fits, and grows only while that leaves room around it. `fit`: the largest scale that fits. */
export function textScale(fit: number): number {
  return Math.min(fit, GROWTH.max, Math.max(1, fit / GROWTH.room));
}

/** The arrangement that needs the least shrinking. */
export function layOut(timeline: Timeline, measure: Measure, box: Size): Layout {
  const plans = ARRANGEMENTS.map((arrangement) => new Plan(timeline, measure, arrangement));
  const fitOf = ({ size }: Plan): number => Math.min(box.width / size.width, box.height / size.height);
  const scaleOf = (plan: Plan): number => Math.min(1, fitOf(plan));
  const best = plans.reduce((one, other) => (scaleOf(other) > scaleOf(one) ? other : one));
  const scale = textScale(fitOf(best));
  return { scale, ...best.place({ width: box.width / scale, height: box.height / scale }) };
}

/** A bar or band with the keys of its texts. `core` is inside it. */
type Item = {
  readonly source: Bar | Band;
  readonly from: number;
  readonly until: number;
  readonly label: string;
  readonly core: string;
  readonly details: string;
};
type Track = {
  readonly items: readonly Item[];
  readonly above: number;
  readonly middle: number;
  readonly below: number;
};

class Plan {
  readonly size: Size;
  readonly #timeline: Timeline;
  readonly #measure: Measure;
  readonly #arrangement: Arrangement;
  readonly #moments: Moments;
  readonly #header: readonly Track[];
  readonly #lanes: readonly { readonly tracks: readonly Track[]; readonly height: number }[];
  readonly #changes: readonly { readonly key: string; readonly from: number; readonly until: number }[];
  /** By moment: how far it must be from earlier ones. */
  readonly #distances: { readonly from: number; readonly least: number }[][];
  readonly #left: number;

  constructor(timeline: Timeline, measure: Measure, arrangement: Arrangement) {
    const { lanes, bars, bands, copy } = timeline;
    const moments = new Moments(timeline);
    [this.#timeline, this.#measure, this.#arrangement, this.#moments] = [
      timeline,
      measure,
      arrangement,
      moments,
    ];
    this.#distances = moments.times.map(() => []);
    const barItem = (bar: Bar): Item => ({
      source: bar,
      ...moments.span(bar),
      label: textKey('label', bar.id),
      core: textKey('core', bar.id),
      details: textKey('details', bar.id),
    });
    const bandItems = (isWanted: (band: Band) => boolean): Item[] =>
      bands.flatMap((band, i) =>
        isWanted(band)
          ? { source: band, ...moments.span(band), label: '', core: textKey('band', i), details: '' }
          : [],
      );
    const stack = (items: readonly Item[]): Track[] => tracksOf(items).map((track) => this.#track(track));
    this.#header = stack(bandItems(isNetworkBand));
    this.#lanes = lanes.map(({ id, ticks }) => {
      const own = (band: Band): boolean => !isNetworkBand(band) && band.sides.flat().includes(id);
      const tracks = [
        ...stack([
          ...bars.filter(({ lane }) => lane === id).map(barItem),
          ...bandItems((band) => own(band) && band.kind !== 'lease'),
        ]),
        ...stack(bandItems((band) => own(band) && band.kind === 'lease')),
      ];
      const height = heightOf(tracks) + (ticks.length > 0 ? TICKS + GAP : 0);
      return { tracks, height: Math.max(height, measure(textKey('name', id)).height) };
    });
    const changes = (copy ?? []).flatMap((step, i) =>
      step.value === null ? [] : { key: textKey('copy', i), from: moments.step(step) },
    );
    this.#changes = changes.map((change, i) => ({ ...change, until: changes[i + 1]?.from ?? moments.last }));
    for (const { key, from, until } of this.#changes) this.#require(from, until, measure(key).width + GAP);
    const names = [...lanes.map(({ id }) => textKey('name', id)), 'copy', 'axis'];
    this.#left = Math.max(...names.map((key) => measure(key).width)) + 2 * GAP;
    const footer = (copy === null ? 0 : BAR + 2 * GAP) + LINE + GAP + measure('summary').height;
    this.size = {
      width: Math.max(this.#left + (this.#positions(0).at(-1) ?? 0), measure('summary').width),
      height:
        heightOf(this.#header) +
        this.#lanes.reduce((sum, { height }) => sum + height + LANE_GAP.min, 0) +
        footer,
    };
  }

  place(box: Size): Omit<Layout, 'scale'> {
    const { lanes, bands, bars, copy } = this.#timeline;
    const moments = this.#moments;
    const positions = this.#stretched(box.width - this.#left);
    const x = (moment: number): number => this.#left + (positions[moment] ?? 0);
    const across = (from: number, until: number): Pick<Box, 'x' | 'width'> => ({
      x: x(from),
      width: x(until) - x(from),
    });
    const texts = new Map<string, Box>();
    const shapes: Layout['shapes'][number][] = [];
    const put = (key: string, left: number, middle: number): void => {
      const size = this.#measure(key);
      texts.set(key, { ...size, x: left, y: middle - size.height / 2 });
    };
    const placeTracks = (tracks: readonly Track[], top: number): void => {
      for (const [i, { items, above, middle }] of tracks.entries()) {
        const centre = top + heightOf(tracks.slice(0, i)) + above + middle / 2;
        for (const { source, from, until, label, core, details } of items) {
          const height =
            'sides' in source && source.kind !== 'crash' && source.kind !== 'freeze' ? LINE : BAR;
          texts.set(core, { ...across(from, until), y: centre - height / 2, height });
          const isAbove = this.#arrangement.label === 'above';
          const afterLabel = x(until) + GAP + (isAbove ? 0 : this.#measure(label).width + GAP);
          if (isAbove) put(label, x(from), centre - BAR / 2 - LINE / 2);
          else put(label, x(until) + GAP, centre);
          if (this.#arrangement.details === 'after')
            put(details, afterLabel, centre + Math.max(0, this.#measure(details).height - BAR) / 2);
          else put(details, x(from), centre + middle / 2 + this.#measure(details).height / 2);
        }
      }
    };

    const spare = Math.max(0, box.height - this.size.height);
    const extra = Math.min(LANE_GAP.max, spare / lanes.length);
    const top = (spare - extra * lanes.length) / 2;
    placeTracks(this.#header, top);
    const edges = [top + heightOf(this.#header)];
    for (const [i, { tracks, height }] of this.#lanes.entries()) {
      const { id = '', ticks = [] } = lanes[i] ?? {};
      const start = (edges[i] ?? 0) + (extra + LANE_GAP.min) / 2;
      const [first] = tracks;
      const line =
        start + (first === undefined || ticks.length > 0 ? height / 2 : first.above + first.middle / 2);
      const name = this.#measure(textKey('name', id)).height;
      put(textKey('name', id), 0, Math.max(start + name / 2, Math.min(line, start + height - name / 2)));
      placeTracks(tracks, start);
      // Text that follows a bar stands on the line, and is not struck through by it.
      const drop = this.#arrangement.details === 'after' && first !== undefined ? BAR / 2 - 0.1 : 0;
      if (ticks.length === 0)
        shapes.push({ kind: 'lane', ...across(0, moments.last), y: line + drop, height: 0 });
      for (const { at, isOk } of ticks) {
        const y = first === undefined ? line - TICKS / 2 : start + heightOf(tracks) + GAP / 2;
        shapes.push({
          kind: isOk ? 'tick' : 'tick failed',
          x: x(moments.tick(at)),
          y,
          width: TICKS,
          height: TICKS,
        });
      }
      edges.push((edges[i] ?? 0) + height + extra + LANE_GAP.min);
    }
    const bottom = edges.at(-1) ?? 0;
    for (const [i, band] of bands.entries()) {
      if (!isNetworkBand(band)) continue;
      const { from, until } = moments.span(band);
      const sides = sidesOf(band, this.#timeline);
      for (const [lane, side] of sides.entries()) {
        const [y = 0, next = 0, above = -1] = [edges[lane], edges[lane + 1], sides[lane - 1]];
        if (side === -1) continue;
        const kind = `band ${band.kind}${above !== -1 && above !== side ? ' divided' : ''}`;
        shapes.unshift({ kind, ...across(from, until), y, height: next - y });
      }
      const y = texts.get(textKey('band', i))?.y ?? top;
      shapes.unshift({ kind: `edge ${band.kind}`, x: x(from), width: 0, y, height: bottom - y });
    }

    const copyTop = bottom + 2 * GAP;
    put('copy', 0, copyTop + BAR / 2);
    for (const { key, from, until } of this.#changes)
      texts.set(key, { ...across(from, until), y: copyTop, height: BAR });
    for (const step of copy ?? []) {
      const core = texts.get(textKey('core', step.bar ?? ''));
      if (core === undefined) continue;
      const y = core.y + core.height;
      shapes.push({
        kind: step.isExplained ? 'effect' : 'effect impossible',
        x: x(moments.step(step)),
        width: 0,
        y,
        height: copyTop - y,
      });
    }
    const axisTop = (copy === null ? bottom : copyTop + BAR) + GAP;
    put('axis', 0, axisTop + LINE / 2);
    put(
      'summary',
      (box.width - this.#measure('summary').width) / 2,
      axisTop + LINE + this.#measure('summary').height / 2,
    );
    const isPlanning =
      bars.some(({ mark }) => mark === 'planned') || bands.some(({ isPlanned }) => isPlanned);
    if (isPlanning)
      shapes.push({
        kind: 'now',
        x: x(moments.now),
        width: 0,
        y: edges[0] ?? 0,
        height: axisTop - (edges[0] ?? 0),
      });
    const axis = this.#axis(x, box.width, isPlanning).map((label) => ({ ...label, y: axisTop }));
    shapes.push({ kind: 'axis', ...across(0, moments.last), y: axisTop - GAP / 2, height: 0 });
    for (const middle of this.#breaks(x))
      shapes.push({ kind: 'break', x: middle, y: axisTop - GAP / 2, width: 0, height: 0 });
    return { texts, shapes, axis };
  }

  /** The middle of each pause that is drawn at a much smaller scale than the requests. */
  #breaks(x: (moment: number) => number): number[] {
    const { bars, lanes } = this.#timeline;
    const { times } = this.#moments;
    if (lanes.some(({ ticks }) => ticks.length > 0)) return [];
    const msOf = (from: number, until: number): number => (times[until] ?? 0) - (times[from] ?? 0);
    const rateOf = (from: number, until: number): number => msOf(from, until) / (x(until) - x(from));
    const finest = Math.min(
      ...bars.map((bar) => this.#moments.span(bar)).map(({ from, until }) => rateOf(from, until)),
    );
    return times
      .slice(1)
      .flatMap((_, i) =>
        msOf(i, i + 1) >= BREAK.ms && rateOf(i, i + 1) > BREAK.factor * finest ? (x(i) + x(i + 1)) / 2 : [],
      )
      .filter((middle, i, all) => middle - (all[i - 1] ?? -Infinity) > 2 * GAP);
  }

  /** Time is not to scale, so the axis names the moments that matter, as far as there is room. */
  #axis(x: (moment: number) => number, width: number, isPlanning: boolean): { x: number; text: string }[] {
    const { bars, bands, lanes } = this.#timeline;
    const moments = this.#moments;
    const ticks = lanes.flatMap((lane) => lane.ticks.map(({ at }) => moments.tick(at)));
    const faults = bands.filter(({ kind }) => kind !== 'lease').map((band) => moments.span(band));
    const wanted = [
      ...(isPlanning ? [moments.now] : []),
      ...bars.map((bar) => moments.span(bar).from),
      ...faults.flatMap(({ from, until }) => (until === moments.last ? [from] : [from, until])),
      ...(ticks.length === 0 ? [] : [Math.min(...ticks), Math.max(...ticks)]),
    ];
    const labels: { x: number; end: number; text: string }[] = [];
    for (const moment of wanted) {
      const isNow = isPlanning && moment === moments.now;
      const text = isNow ? t('now') : timeLabel(this.#timeline, moments.times[moment] ?? 0);
      const length = widthOf(text) * DIGIT + GAP;
      const label = { x: x(moment), end: x(moment) + length, text };
      const isFree = labels.every(
        (other) => other.text !== text && (other.end < label.x || label.end < other.x),
      );
      if (isFree && label.end <= width + GAP) labels.push(label);
    }
    return labels;
  }

  /** Makes room for the texts of items that follow each other. */
  #track(items: readonly Item[]): Track {
    const measure = this.#measure;
    const isAbove = this.#arrangement.label === 'above';
    const isBelow = this.#arrangement.details === 'below';
    const room = (key: string): number => (measure(key).width === 0 ? 0 : measure(key).width + GAP);
    for (const [i, { from, until, label, core, details }] of items.entries()) {
      const next = items[i + 1]?.from ?? this.#moments.last;
      this.#require(from, until, measure(core).width);
      this.#require(from, next, Math.max(isAbove ? room(label) : 0, isBelow ? room(details) : 0) + GAP);
      const after = (isAbove ? 0 : room(label)) + (isBelow ? 0 : room(details));
      if (after > 0) this.#require(until, next, after + GAP);
    }
    const tallest = (part: 'label' | 'details'): number =>
      Math.max(...items.map((item) => measure(item[part]).height));
    const isThin = items.every(
      ({ source }) => 'sides' in source && source.kind !== 'crash' && source.kind !== 'freeze',
    );
    return {
      items,
      above: isAbove ? tallest('label') : 0,
      middle: (isThin ? LINE : BAR) + GAP / 2,
      below: isBelow ? tallest('details') : Math.max(0, tallest('details') - BAR),
    };
  }

  #require(from: number, until: number, least: number): void {
    this.#distances[until]?.push({ from, least });
  }

  /** The earliest position of each moment. Long pauses are compressed: room grows with the square root of time. */
  #positions(stretch: number): number[] {
    const { times } = this.#moments;
    const isToScale = this.#timeline.lanes.some(({ ticks }) => ticks.length > 0);
    const positions = [0];
    for (let i = 1; i < times.length; i++) {
      const pause = ((times[i] ?? 0) - (times[i - 1] ?? 0)) / 1000;
      const room = isToScale ? pause : Math.sqrt(Math.min(pause, PAUSE_MAX / 1000));
      const required = (this.#distances[i] ?? []).map(({ from, least }) => (positions[from] ?? 0) + least);
      positions.push(Math.max((positions[i - 1] ?? 0) + Math.max(STEP, stretch * room), ...required));
    }
    return positions;
  }

  #stretched(width: number): number[] {
    let [low, high] = [0, width];
    while (high - low > 0.001) {
      const middle = (low + high) / 2;
      if ((this.#positions(middle).at(-1) ?? 0) <= width) low = middle;
      else high = middle;
    }
    return [...this.#positions(low).slice(0, -1), width];
  }
}

function heightOf(tracks: readonly Track[]): number {
  return tracks.reduce((sum, { above, middle, below }) => sum + above + middle + below, 0);
}
