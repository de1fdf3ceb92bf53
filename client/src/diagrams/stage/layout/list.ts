import { sum } from '#shared/scene/row/lines.ts';
import { widthOf } from '#shared/text/width.ts';
import { boxAt, clamp, type Box, type Size } from '../../base/geometry.ts';
import type { Column, Columns } from './columns.ts';
import { LINE, placeFooter, shareOut, widthFill, type Content, type Placement } from './placement.ts';

/* The row, upright: a line for each node, and lanes from left to right. */

const GAP = { reserved: 1.6, other: 0.6 };
const MARGIN = 0.3;
const MESSAGES = { none: 0.4, share: 0.16 };
const NAME = { disc: 2.7, pill: 3.7, height: 2.3, above: 1.7 };
/** The longest name on a disc, and the longest word in a name beside its copy. Longer ones stand above it. */
const LETTERS_MAX = { disc: 3, beside: 5 };
const HEADING = 1.3;
const STEM = 0.8;
const SET = 0.6;
const HALL = 5;
const COPY_PADDING = 0.8;
const REQUEST_RESERVE_MIN = 0.4;
const COPY_HEIGHT_MAX = 4;
/** A narrower list has no room for its lanes. */
const WIDTH_MIN = 26;
/** Smaller text is used only by the pictures that need it. */
const PLANNED_SCALE_MIN = 0.76;

/** From the left edge. */
type Lanes = Readonly<Record<'messages' | 'copyLeft' | 'copyWidth' | 'requestsLeft', number>>;
/** One node's line, from `top` to `bottom`. A heading may stand above it, from `start`. */
type Line = Readonly<Record<'start' | 'top' | 'bottom', number>> & { readonly column: Column };
/** The heights of one node's line: what stands above it, what the plan reserves with and without requests, and what it needs now. */
type Part = Readonly<Record<'gap' | 'heading' | 'wanted' | 'forCopy' | 'needed', number>> & {
  readonly column: Column;
};

/** The text's size at which all pictures of a run fit. It depends on the plan and the box alone. */
export function listScale(row: Columns, box: Size): number {
  const borders = GAP.reserved * row.gaps.length + (row.hasHeadings ? HEADING * (row.gaps.length + 1) : 0);
  const height =
    borders + LINE * row.summaryLines + sum(row.columns.map((column) => plannedHeight(row, column)));
  return Math.min(box.width / WIDTH_MIN, clamp(box.height / height, PLANNED_SCALE_MIN, 1));
}

/** The text's size in a list that gets the height that it needs. */
export function growingListScale({ width }: Size): number {
  return Math.min(1, width / WIDTH_MIN);
}

/** A list on a page that scrolls. It keeps no room for the summaries and requests of the run's other pictures. */
export function placeGrowingList(planned: Content): Placement {
  const content = { ...planned, row: { ...planned.row, summaryLines: 0 } };
  const footer = content.size.height - placeFooter(content, new Map(), content.row.writers > 0);
  const parts = partsOf(content, 0);
  const lines = sum(
    parts.map(({ gap, heading, forCopy, needed }) => gap + heading + Math.max(forCopy, needed)),
  );
  return { ...placeList(content), wantedHeight: lines + Math.max(footer, MARGIN) };
}

export function placeList(content: Content): Placement {
  const { row, division, sets, size, sizeOf } = content;
  const boxes = new Map<string, Box>();
  const floor = placeFooter(content, boxes, row.writers > 0);
  const lanes = lanesOf(content);
  const { lines, end, needed } = linesOf(content, floor);
  for (const line of lines) placeNode(content, lanes, line, boxes);
  for (const [first, next] of stretchesOf(content)) {
    const bottom = next === lines.length ? end : (lines[next - 1]?.bottom ?? 0);
    placeRequests(content, lanes, lines.slice(first, next), bottom, boxes);
  }
  const panels = division.panels.map(({ start, columns }, i) => {
    const top = lines[start]?.start ?? 0;
    const width = size.width - lanes.messages - MARGIN;
    const title = sizeOf(`title ${i}`).width;
    boxes.set(`title ${i}`, boxAt(lanes.messages, top + 0.1, width, HEADING));
    boxes.set(
      `side ${i}`,
      boxAt(lanes.copyLeft, top + 0.1, size.width - MARGIN - lanes.copyLeft - title, headingOf(content, i)),
    );
    if (i > 0) boxes.set(`link ${i}`, boxAt(lanes.messages, top - GAP.reserved, width, GAP.reserved));
    const last = start + columns.length - 1;
    return boxAt(0, top, size.width, (last === lines.length - 1 ? end : (lines[last]?.bottom ?? top)) - top);
  });
  return {
    boxes,
    panels,
    lane: boxAt(0, 0, lanes.messages, floor),
    setLanes: sets.map((_, i) =>
      boxAt(lanes.copyLeft + lanes.copyWidth + SET * i + 0.2, 0, SET - 0.2, floor),
    ),
    fill: Math.max(needed / size.height, widthFill(boxes, sizeOf)),
  };
}

function isStacked({ isCrowd, columns }: Columns): boolean {
  return (
    isCrowd ||
    columns.some(({ label }) => label.split(/\s/).some((word) => widthOf(word) > LETTERS_MAX.beside))
  );
}

function nameHeight(row: Columns, measured = 0): number {
  return row.isCrowd ? HALL : Math.max(isStacked(row) ? NAME.above : NAME.height, measured);
}

function lineHeight(row: Columns, name: number, copy: number, requests: number): number {
  return Math.max(requests, MARGIN + (isStacked(row) ? name + copy : Math.max(name, copy)));
}

function plannedHeight(row: Columns, { copyLines, requestLines }: Column): number {
  return lineHeight(row, nameHeight(row), COPY_PADDING + LINE * copyLines, LINE * requestLines);
}

function lanesOf({ row, division, sets, size, hasArcs }: Content): Lanes {
  const hasLane = division.cables.length > 0 || (!row.isCrowd && (row.hasMessages || hasArcs));
  const messages = hasLane ? MESSAGES.share * size.width : MESSAGES.none;
  const name = row.columns.some(({ label }) => widthOf(label) > LETTERS_MAX.disc) ? NAME.pill : NAME.disc;
  const copyLeft = messages + (isStacked(row) ? 0 : name);
  const shared = size.width - copyLeft - MARGIN - SET * sets.length;
  const hasRequests = row.columns.some(({ requests, requestLines }) => requestLines + requests.length > 0);
  const copyWidth = hasRequests ? (shared - STEM) * 0.48 : shared;
  return { messages, copyLeft, copyWidth, requestsLeft: copyLeft + copyWidth + SET * sets.length + STEM };
}

/** The ranges of columns between gaps. Their requests share the lane beside them. */
function stretchesOf({ row, division }: Content): [start: number, end: number][] {
  const starts = [...new Set([...row.gaps, ...division.panels.map(({ start }) => start)])].sort(
    (a, b) => a - b,
  );
  return starts.map((start, i) => [start, starts[i + 1] ?? row.columns.length]);
}

function headingOf({ sizeOf }: Content, panel: number): number {
  return Math.max(HEADING, sizeOf(`side ${panel}`).height);
}

function stackHeight({ sizeOf }: Content, columns: readonly Column[]): number {
  return sum(
    columns.map(({ id, requests }) => (requests.length > 0 ? sizeOf(`requests ${id}`).height + MARGIN : 0)),
  );
}

/** `spare`: room below the last line that its requests may use. */
function partsOf(content: Content, spare: number): Part[] {
  const { row, division, sizeOf } = content;
  const { order, panels } = division;
  return stretchesOf(content).flatMap(([start, end]) => {
    const columns = order.slice(start, end);
    const panel = panels.find((one) => one.start === start);
    const isWide = row.gaps.includes(start) || panel?.link != null;
    const planned = sum(columns.map((column) => plannedHeight(row, column)));
    const stack = stackHeight(content, columns) - (end === order.length ? spare : 0);
    return columns.map((column, i) => {
      const wanted = plannedHeight(row, column);
      const requests = (stack * wanted) / planned;
      const name = nameHeight(row, sizeOf(`node ${column.id}`).height);
      return {
        column,
        gap: i > 0 || start === 0 ? 0 : isWide ? GAP.reserved : GAP.other,
        heading: i === 0 && row.hasHeadings ? headingOf(content, panel ? panels.indexOf(panel) : -1) : 0,
        wanted,
        forCopy: plannedHeight(row, { ...column, requestLines: 0 }),
        needed: lineHeight(row, name, sizeOf(`copy ${column.id}`).height, requests),
      };
    });
  });
}

/**
 * Each line gets its share of the height by the run's plan, and more only if its content needs that. The last requests
 * may reach into the room of a summary that this picture lacks, as far as `end`.
 */
function linesOf(content: Content, floor: number): { lines: Line[]; end: number; needed: number } {
  const { row, division, size } = content;
  const { order } = division;
  const summaryTop = size.height - LINE * row.summaryLines - MARGIN;
  const spare = Math.max(0, floor - summaryTop);
  const parts = partsOf(content, spare);
  const borders = sum(parts.map(({ gap, heading }) => gap + heading));
  const needed = borders + sum(parts.map((part) => part.needed));
  const room = Math.min(floor, Math.max(needed, summaryTop)) - borders;
  // If the plan does not fit, the requests give up their reserve first, because they can share their lane.
  const forCopies = sum(parts.map(({ forCopy }) => forCopy));
  const forRequests = sum(parts.map(({ wanted }) => wanted)) - forCopies;
  const kept = forRequests > 0 ? clamp((room - forCopies) / forRequests, REQUEST_RESERVE_MIN, 1) : 1;
  const heights = shareOut(
    room,
    parts.map(({ wanted, forCopy, needed: own }) => ({
      wanted: forCopy + kept * (wanted - forCopy),
      needed: own,
    })),
  );
  let bottom = 0;
  const lines = parts.map(({ column, gap, heading }, i): Line => {
    const start = bottom + gap;
    bottom = start + heading + (heights[i] ?? 0);
    return { column, start, top: start + heading, bottom };
  });
  const [first = 0] = stretchesOf(content).at(-1) ?? [];
  const requestsEnd = (lines[first]?.top ?? 0) + stackHeight(content, order.slice(first));
  return {
    lines,
    end: Math.max(bottom, requestsEnd),
    needed: Math.max(needed, requestsEnd) + size.height - floor,
  };
}

function placeNode(
  { row, sizeOf }: Content,
  lanes: Lanes,
  { column, top, bottom }: Line,
  boxes: Map<string, Box>,
): void {
  const { messages, copyLeft, copyWidth } = lanes;
  const { id, copyLines } = column;
  const name = nameHeight(row, sizeOf(`node ${id}`).height);
  const room = bottom - top - MARGIN - (isStacked(row) ? name : 0);
  const planned = Math.min(room, Math.max(COPY_HEIGHT_MAX, COPY_PADDING + LINE * copyLines));
  const copy = Math.max(sizeOf(`copy ${id}`).height, planned);
  const middle = (top + bottom) / 2;
  if (isStacked(row)) {
    const nameTop = Math.min(middle - (name + planned) / 2, bottom - MARGIN / 2 - copy - name);
    boxes.set(`node ${id}`, boxAt(messages, nameTop, copyWidth, name));
    boxes.set(`copy ${id}`, boxAt(copyLeft, nameTop + name, copyWidth, copy));
  } else {
    boxes.set(`node ${id}`, boxAt(messages, middle - name / 2, copyLeft - messages, name));
    boxes.set(`copy ${id}`, boxAt(copyLeft, middle - copy / 2, copyWidth, copy));
  }
}

/** Each node's requests stand as near to its copy as those above and below allow. */
function placeRequests(
  content: Content,
  { requestsLeft }: Lanes,
  lines: readonly Line[],
  end: number,
  boxes: Map<string, Box>,
): void {
  const width = Math.max(0, content.size.width - MARGIN - requestsLeft);
  let free = lines[0]?.top ?? 0;
  for (const [i, { column }] of lines.entries()) {
    if (column.requests.length === 0) continue;
    const { height } = content.sizeOf(`requests ${column.id}`);
    const rest = stackHeight(
      content,
      lines.slice(i).map((line) => line.column),
    );
    const wanted = (boxes.get(`copy ${column.id}`)?.y ?? 0) - (height + MARGIN) / 2;
    const top = clamp(wanted, free, end - rest);
    boxes.set(`requests ${column.id}`, boxAt(requestsLeft, top + MARGIN / 2, width, height));
    free = top + height + MARGIN;
  }
}
