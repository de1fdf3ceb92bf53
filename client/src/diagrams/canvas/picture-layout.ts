/** A rectangle by its top left corner. All lengths are in em. */
export type Area = {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
};

export type PictureLayout = {
  /** For each panel. While the network is whole, the pictures lie on top of each other. */
  readonly pictures: readonly Area[];
  /** For each panel; empty without totals. */
  readonly totals: readonly Area[];
  readonly totalsStyle: 'column' | 'row' | 'list' | 'lines';
  /** Between each two pictures. */
  readonly gaps: readonly Area[];
};

export type PictureRoom = {
  readonly width: number;
  readonly height: number;
  readonly panels: number;
  readonly isWhole: boolean;
  readonly hasTotals: boolean;
  /** The gaps need room for an arrow. */
  readonly isOneWay: boolean;
};

const TOTALS = { width: 6.6, widthMax: 10, height: 4.7, rowWidthMin: 15 };
const GAP = { plain: 1.7, oneWay: 3.6 };
/** For a picture's outline. */
const MARGIN = 0.1;

/** Makes the pictures as large as they can be, with their totals beside or below them. */
export function arrangePictures({
  width,
  height,
  panels,
  isWhole,
  hasTotals,
  isOneWay,
}: PictureRoom): PictureLayout {
  const gap = isOneWay ? GAP.oneWay : GAP.plain;
  const across = isWhole ? 1 : panels;
  const sideWithin = (roomWidth: number, roomHeight: number): number =>
    Math.max(1, Math.min((roomWidth - (across - 1) * gap) / across, roomHeight) - 2 * MARGIN);
  const sideIfBelow = sideWithin(width, height - (hasTotals ? TOTALS.height : 0));
  const sideIfBeside = panels > 2 ? 0 : sideWithin(width - 2 * TOTALS.width, height);
  const isBeside = hasTotals && sideIfBeside >= sideIfBelow;
  const side = isBeside ? sideIfBeside : sideIfBelow;

  const left = (width - across * side - (across - 1) * gap) / 2;
  const top = Math.max(MARGIN, (height - side - (hasTotals && !isBeside ? TOTALS.height + 1 : 0)) / 2);
  const pictures = Array.from({ length: panels }, (_, i): Area => ({
    left: left + (isWhole ? 0 : i * (side + gap)),
    top,
    width: side,
    height: side,
  }));
  const totalsOf = (picture: Area, i: number): Area => {
    if (isBeside) {
      const room = Math.min(TOTALS.widthMax, left);
      return { left: i === 0 ? left - room : width - left, top, width: room, height: side };
    }
    const below = { top: top + side, height: height - top - side };
    return isWhole
      ? { ...below, left: (i * width) / panels, width: width / panels }
      : { ...picture, ...below };
  };
  const totals = hasTotals ? pictures.map(totalsOf) : [];
  return {
    pictures,
    totals,
    totalsStyle: isBeside ? 'column' : (totals[0]?.width ?? 0) >= TOTALS.rowWidthMin ? 'row' : 'list',
    gaps: isWhole
      ? []
      : pictures.slice(1).map((next) => ({ left: next.left - gap, top: 0, width: gap, height })),
  };
}

export function areaStyle({ left, top, width, height }: Area): string {
  return `translate: ${left}em ${top}em; width: ${width}em; height: ${height}em`;
}
