import type { MarksTable, RowDetails } from '#shared/wire/marks.ts';
import type { Draws } from './draws.ts';

/** A patch as the page sends it. Its Undo is made from the row's details afterwards, as the page makes it. */
export type Action = {
  patch: object;
  undo: (detailsOf: (person: string) => Promise<RowDetails>) => object | Promise<object>;
};

/** One of each thing that the page offers with an Undo, on subjects that depend on the seed. */
export const ACTIONS: ((table: MarksTable, draws: Draws) => Action)[] = [
  function separate({ rows }, draws) {
    const person = draws.pick(rows.flatMap(({ waiting = {} }) => Object.keys(waiting)));
    return forRows(person === undefined ? {} : { [person]: person });
  },
  combine,
  combine,
  combine,
  ({ rows }) => forRows(Object.assign({}, ...rows.map(({ waiting }) => waiting))),
  ({ rows, columns }, draws) =>
    give(draws.pick(rows).person, 'questions', draws.pick(closed(columns)).number),
  ({ rows, meetings }, draws) => give(draws.pick(rows).person, 'meetings', draws.pick(meetings).began),
  ({ columns }, draws) =>
    correct(draws.pick(uncorrected(columns).filter(({ span }) => span)), { right: [7.5], within: 3 }),
  ({ columns }, draws) =>
    correct(draws.pick(uncorrected(columns).filter(({ kind, span }) => kind === 'lesson' && !span)), {
      right: [0, 1],
    }),
  ({ columns }, draws) =>
    correct(draws.pick(uncorrected(columns).filter(({ isCounted }) => isCounted)), { isCounted: false }),
];

const closed = (columns: MarksTable['columns']) => columns.filter(({ exclusion }) => exclusion !== 'open');
const uncorrected = (columns: MarksTable['columns']) =>
  closed(columns).filter(({ correction }) => !correction);

/** The row with the most records is moved, or one that was separated, so that earlier decisions are at stake. */
function combine({ rows }: MarksTable, draws: Draws): Action {
  const separated = draws.pick(rows.filter(({ isSeparated }) => isSeparated));
  const { person } = separated ?? rows.toSorted((a, b) => b.records.length - a.records.length)[0];
  return {
    patch: { rows: { [person]: draws.pick(rows.filter((row) => row.person !== person)).person } },
    async undo(detailsOf) {
      const { wasSeparated } = (await detailsOf(person)).records.find((record) => record.person === person);
      return { rows: { [person]: wasSeparated ? person : null } };
    },
  };
}

function forRows(rows: Record<string, string>): Action {
  return {
    patch: { rows },
    undo: () => ({ rows: Object.fromEntries(Object.keys(rows).map((person) => [person, null])) }),
  };
}

function give(person: string, kind: string, key: number): Action {
  const patchFor = (gift: object | null) => ({ given: { [person]: { [kind]: { [key]: gift } } } });
  return { patch: patchFor({ note: 'Ill' }), undo: () => patchFor(null) };
}

/** Without a column, it changes nothing. */
function correct(column: MarksTable['columns'][number] | undefined, change: object): Action {
  const [field] = Object.keys(change);
  const patchFor = (value: object) => ({ questions: column === undefined ? {} : { [column.number]: value } });
  return { patch: patchFor(change), undo: () => patchFor({ [field]: null }) };
}
