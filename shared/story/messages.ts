import { defineMessages } from '#shared/text/define-messages.ts';

/** A lesson’s slides in a story. A row of a table is one line. */
export const t = defineMessages({
  cell: '{label}: {text}',
  cells: '{earlier}; {next}',
  world: 'World {number}',
  row: '{row} — {cells}',
});
