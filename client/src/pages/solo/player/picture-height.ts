import type { Scene } from '#shared/scene/model.ts';
import { elementsOf } from '../../../diagrams/stage/elements.ts';
import { columnsOf, type Columns } from '../../../diagrams/stage/layout/columns.ts';
import { listScale } from '../../../diagrams/stage/layout/list.ts';
import { DISC, LINE } from '../../../diagrams/stage/layout/placement.ts';

/** All sizes are in em of the picture's text. */
const PHONE_WIDTH = 26;
const USUAL_HEIGHT = 20;
/** An upright history or message chart makes its box grow. */
const TIMELINE_HEIGHT = 12;
/** In a box this tall, the stage lists its nodes instead of putting them in a row. */
const LIST_HEIGHT = { min: 24, max: 40 };
const ROW_COLUMNS_MAX = 3;
const ROW_MARGINS = { withMessages: 7, withoutMessages: 4 };

/** The height at which a picture keeps the size of its text on an upright phone. It is the same throughout a run. */
export function pictureHeight(scene: Scene | null): number {
  if (scene === null) return USUAL_HEIGHT;
  if (scene.timeline !== undefined) return TIMELINE_HEIGHT;
  const row = columnsOf(scene, elementsOf(scene), false);
  const height = rowHeight(row);
  return row.columns.length <= ROW_COLUMNS_MAX && height < LIST_HEIGHT.min - 1 ? height : listHeight(row);
}

function rowHeight({ hasMessages, lines, summaryLines }: Columns): number {
  const margins = hasMessages ? ROW_MARGINS.withMessages : ROW_MARGINS.withoutMessages;
  return margins + DISC + LINE * (lines + summaryLines);
}

function listHeight(row: Columns): number {
  let height = LIST_HEIGHT.min;
  while (height < LIST_HEIGHT.max && listScale(row, { width: PHONE_WIDTH, height }) < 1) height++;
  return height;
}
