import type { ConsoleBoard } from '../round/board.ts';
import PictureControls from './PictureControls.svelte';
import PlayAlone from './PlayAlone.svelte';
import { roundStepOf } from './round-step.ts';
import { shapeNoteOf } from './shape-note.ts';
import { turnoutOf } from './status.ts';

export const canvasBoard: ConsoleBoard = {
  stepOf: roundStepOf,
  statusOf: (clusterConsole) => [turnoutOf(clusterConsole), shapeNoteOf(clusterConsole)],
  Details: PlayAlone,
  ownControls: { group: 'people', Controls: PictureControls },
};
