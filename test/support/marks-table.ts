import type { MarksColumn, MarksRow, MarksTable } from '#shared/wire/marks.ts';

export function columnOf(number: number, changes: Partial<MarksColumn> = {}): MarksColumn {
  return {
    number,
    meeting: 0,
    kind: 'own',
    part: 'polls',
    lesson: null,
    text: `What about ${number}?`,
    isCounted: true,
    exclusion: null,
    needsKey: false,
    hasKeyPerCluster: false,
    hasSecondVote: false,
    vote: 'last',
    pointFor: 'last',
    choices: [],
    ...changes,
  };
}

/** A row whose total is its right cells. */
export function rowOf(name: string, cells: string, changes: Partial<MarksRow> = {}): MarksRow {
  const total = cells.split('+').length - 1;
  return { person: name, records: [name], name, total, cells, attendance: '1', checks: [], ...changes };
}

/** A table of one meeting. By default, each of the first row's cells has a column that counts. */
export function tableOf(rows: MarksRow[], changes: Partial<MarksTable> = {}): MarksTable {
  const pointFor = changes.counts ?? 'last';
  const { columns = Array.from(rows[0]?.cells ?? '', (_, i) => columnOf(i + 1, { pointFor })) } = changes;
  const began = Date.UTC(2027, 0, 4, 12);
  return {
    counts: 'last',
    predictions: 'right',
    outOf: columns.filter(({ isCounted }) => isCounted).length,
    meetings: [{ began }],
    parts: [{ id: 'polls', kind: 'polls', times: [began], meetings: [began] }],
    columns,
    rows,
    ...changes,
  };
}
