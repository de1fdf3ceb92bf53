import { operationText } from '../../text/operations.ts';
import type { GroupView } from '../../diagrams/status/groups.ts';
import type { NodeId } from '../../../../shared/sim/operation.ts';
import { readPalette, type Palette } from '../../diagrams/spacetime/palette.ts';
import { paint } from '../../diagrams/spacetime/paint.ts';
import { rowsOf, type Rows } from '../../diagrams/spacetime/rows.ts';
import { sceneOf } from '../../diagrams/spacetime/scene.ts';
import type { Source } from '../../diagrams/spacetime/source.ts';
import type { View } from '../../diagrams/spacetime/view.ts';
import type { Still } from './content.ts';

/** The parts of a still picture. `delay`: how long a message usually takes, virtual milliseconds. */
type StillOf = {
  readonly source: Source;
  readonly view: View;
  readonly groups: readonly GroupView[];
  readonly nodes: readonly NodeId[];
  readonly delay: number;
};

const WIDTH = 1040;
/** Room for the names of the lines. */
const NAMES = 76;
const LINE = 46;
const HEIGHT_MIN = 260;
const HEIGHT_MAX = 900;
/** Pixels of the picture for each pixel of the page, so that it is sharp in print. */
const DENSITY = 2;
/** Real milliseconds of replay before yielding to the page. */
const WORK_MS = 40;

/**
 * Draws part of a run as it appears on screen, on a white background. Null if the recording cannot be replayed that
 * far.
 */
export async function drawStill({ source, view, groups, nodes, delay }: StillOf): Promise<Still | null> {
  source.want(view.from, view.until);
  while (!source.isWhole) {
    const deadline = performance.now() + WORK_MS;
    source.work(() => performance.now() > deadline);
    if (source.failure !== null || source.isOverfull) return null;
    await new Promise((resolve) => setTimeout(resolve));
  }
  const height = Math.max(HEIGHT_MIN, Math.min(HEIGHT_MAX, 64 + nodes.length * LINE));
  const rows = rowsOf(groups, nodes, new Set(), new Set(), height);
  const width = WIDTH - NAMES;
  const chunks = source.chunks(view.from, view.until);
  const scene = sceneOf({ chunks, bars: source.bars, rows, view, width, end: source.end, delay });
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [WIDTH * DENSITY, rows.height * DENSITY];
  const context = canvas.getContext('2d');
  if (context === null) return null;
  const palette = lightPalette();
  context.scale(DENSITY, DENSITY);
  context.fillStyle = palette.surface;
  context.fillRect(0, 0, WIDTH, rows.height);
  paintNames(context, rows, palette);
  context.translate(NAMES, 0);
  // Messages that set out before the picture begins must not run over the names.
  context.beginPath();
  context.rect(0, 0, width, rows.height);
  context.clip();
  paint(context, scene, {
    palette,
    emphasis: { kind: 'none' },
    chosen: null,
    top: 0,
    height: rows.height,
    labelOf: (bar) => operationText(bar.operation),
  });
  return { url: canvas.toDataURL('image/png'), width: WIDTH, height: rows.height, messages: scene.messages };
}

function paintNames(context: CanvasRenderingContext2D, rows: Rows, palette: Palette): void {
  context.font = `650 13px ${palette.font}`;
  context.fillStyle = palette.ink;
  context.textAlign = 'right';
  context.textBaseline = 'middle';
  for (const row of rows.list) context.fillText(row.name, NAMES - 10, row.y, NAMES - 14);
}

/** Colours for paper, whatever the theme of the screen is. Nothing is drawn between the two changes. */
function lightPalette(): Palette {
  const root = document.documentElement;
  const { theme } = root.dataset;
  root.dataset['theme'] = 'light';
  const palette = readPalette(root);
  if (theme === undefined) delete root.dataset['theme'];
  else root.dataset['theme'] = theme;
  return palette;
}
