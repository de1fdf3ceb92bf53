import { OUTCOME_MARKS, outcomeOf } from '#shared/describe/outcome.ts';
import { strengthOf, type DiagramItem } from './emphasis.ts';
import type { Palette, PaintOptions } from './palette.ts';
import { AXIS } from './lanes.ts';
import { HOLLOW, styleOfSign, SIGN_PATHS, type SignStyle } from './sign-styles.ts';
import { addRoundedRect } from './rounded-rect.ts';
import type { DrawnBar, Scene } from './scene.ts';

/** Labels need lines this far apart. Pixels. */
const LABEL_STEP_MIN = 40;
const FAINT = 0.25;

/**
 * Paints operations: a full bar for what certainly happened, one with a cross for what certainly did not, an
 * open dashed one for what nobody knows, and one without an end while there is no answer.
 */
export function paintBars(context: CanvasRenderingContext2D, scene: Scene, paintOptions: PaintOptions): void {
  for (const drawn of scene.bars) {
    context.globalAlpha = isFaint(drawn.bar, paintOptions) ? FAINT : 1;
    paintBar(context, drawn, scene.barHeight, paintOptions);
  }
  if (scene.rows.step >= LABEL_STEP_MIN) labelBars(context, scene, paintOptions);
  context.globalAlpha = 1;
}

export function paintSigns(
  context: CanvasRenderingContext2D,
  scene: Scene,
  paintOptions: PaintOptions,
): void {
  const paths = new Map<SignStyle, Path2D>();
  for (const drawn of scene.signs) {
    const { sign, x, y } = drawn;
    context.globalAlpha = isFaint(sign, paintOptions) ? FAINT : 1;
    if (sign.node === null) continue;
    const style = styleOfSign(sign);
    const path = paths.get(style) ?? new Path2D(SIGN_PATHS[style]);
    paths.set(style, path);
    context.save();
    context.translate(x, y);
    if (sign === paintOptions.chosen) ring(context, paintOptions.palette);
    context.fillStyle = context.strokeStyle = paintOptions.palette.sign[style];
    context.lineWidth = HOLLOW.has(style) ? 2.2 : 1.5;
    if (!HOLLOW.has(style)) {
      context.strokeStyle = paintOptions.palette.surface;
      context.stroke(path);
      context.fill(path);
    } else context.stroke(path);
    context.restore();
  }
  context.globalAlpha = 1;
}

/** Draws actions on the whole cluster as lines across all nodes. */
export function paintInstants(
  context: CanvasRenderingContext2D,
  scene: Scene,
  paintOptions: PaintOptions,
): void {
  const { palette, chosen, height } = paintOptions;
  for (const { sign, x } of scene.signs) {
    if (sign.node !== null) continue;
    const kind = 'kind' in sign.what ? sign.what.kind : '';
    const isHealing = kind === 'heal' || kind === 'undo';
    context.strokeStyle = isHealing ? palette.outcome.ok : palette.outcome.fail;
    context.lineWidth = sign === chosen ? 3.5 : 1.75;
    context.setLineDash(isHealing ? [] : [6, 4]);
    context.beginPath();
    context.moveTo(x, AXIS);
    context.lineTo(x, height);
    context.stroke();
  }
  context.setLineDash([]);
}

function isFaint(item: DiagramItem, { emphasis, chosen }: PaintOptions): boolean {
  return item !== chosen && strengthOf(item, emphasis) === 'faint';
}

function paintBar(
  context: CanvasRenderingContext2D,
  { bar, x, y, width }: DrawnBar,
  height: number,
  { palette, chosen }: PaintOptions,
): void {
  const outcome = OUTCOME_MARKS[outcomeOf(bar.operation).kind];
  const ink = palette.outcome[outcome];
  context.fillStyle = outcome === 'ok' ? ink : palette.tint[outcome];
  context.strokeStyle = bar === chosen ? palette.ink : ink;
  context.lineWidth = bar === chosen ? 3 : 1.5;
  context.setLineDash(outcome === 'info' || outcome === 'open' ? [4, 3] : []);
  context.beginPath();
  addRoundedRect(context, x, y, width, height, outcome === 'ok' ? height / 2 : outcome === 'fail' ? 0 : 3);
  context.fill();
  context.stroke();
  context.setLineDash([]);
  if (outcome === 'fail') {
    const end = x + width;
    const arm = height * 0.35;
    const middle = y + height / 2;
    context.beginPath();
    context.moveTo(end - height / 2 - arm, middle - arm);
    context.lineTo(end - height / 2 + arm, middle + arm);
    context.moveTo(end - height / 2 + arm, middle - arm);
    context.lineTo(end - height / 2 - arm, middle + arm);
    context.lineWidth = 2;
    context.stroke();
  } else if (outcome === 'info' && width > height) {
    context.font = `800 ${Math.round(height)}px ${palette.font}`;
    context.fillStyle = ink;
    context.textAlign = 'right';
    context.fillText('?', x + width - 3, y + height / 2 + 0.5);
    context.textAlign = 'left';
  }
}

/** The operations' texts: in the bar where that is long enough, else behind it where no other bar is in the way. */
function labelBars(
  context: CanvasRenderingContext2D,
  { bars, barHeight, width }: Scene,
  paintOptions: PaintOptions,
): void {
  const { palette, labelOf } = paintOptions;
  context.font = `600 ${Math.max(10, Math.min(12, barHeight))}px ${palette.font}`;
  const next = new Map<number, number>();
  for (let i = bars.length - 1; i >= 0; i--) {
    const drawn = bars[i];
    if (drawn === undefined) continue;
    const { bar, x, y } = drawn;
    const [left, right] = [Math.max(0, x), Math.min(width, x + drawn.width)];
    const before = next.get(y) ?? width;
    next.set(y, x);
    const text = labelOf(bar);
    const long = context.measureText(text).width;
    const isInside = right - left > long + 3 * barHeight;
    if (!isInside && before - right < long + 8) continue;
    const isOnFull = isInside && outcomeOf(bar.operation).kind === 'ok';
    context.globalAlpha = isFaint(bar, paintOptions) ? FAINT : 1;
    if (!isInside) {
      // Arrows cross the text: a margin of paper keeps it legible.
      context.strokeStyle = palette.surface;
      context.lineWidth = 3;
      context.strokeText(text, right + 5, y + barHeight / 2 + 0.5);
    }
    context.fillStyle = isOnFull ? palette.surface : isInside ? palette.ink : palette.soft;
    context.fillText(text, (isInside ? left : right) + 5, y + barHeight / 2 + 0.5);
  }
}

function ring(context: CanvasRenderingContext2D, palette: Palette): void {
  context.strokeStyle = palette.ink;
  context.lineWidth = 2;
  context.beginPath();
  context.arc(0, 0, 10, 0, 7);
  context.stroke();
}
