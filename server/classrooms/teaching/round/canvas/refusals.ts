import { refusal } from '#server/clusters/recording/request-result.ts';

export const NO_CANVAS = refusal(
  'refused',
  'this act has no canvas: start one under Change system',
  'no-canvas',
);
export const OTHER_PICTURE = refusal('refused', 'picture: the class is at another picture', 'other-picture');
export const NOT_COMPARED = refusal('refused', 'compare the three systems first', 'not-compared');
export const NOTHING_TO_MERGE = refusal(
  'refused',
  'this system keeps no conflicting versions to merge',
  'nothing-to-merge',
);
export const NO_MAJORITY_VOTE = refusal(
  'refused',
  'this step needs etcd, with a vote for every node',
  'no-majority-vote',
);
export const NOT_PAINTING = refusal(
  'refused',
  'Painting is closed for that picture. Wait for the next round.',
  'not-painting',
);
export const SETTLING = refusal(
  'too-fast',
  'The nodes are still reacting to the cut. Try again in a moment.',
);
export const NOT_PLANNING = refusal('refused', 'Planning is closed. Wait for the next task.', 'not-planning');
export const TOO_MANY_CUTS = refusal('refused', 'cuts: this task allows only one');
export const NO_TASK = refusal('refused', 'move: Three regions has no such step now', 'other-step');
export const NO_STROKES_LEFT = refusal(
  'refused',
  'You have used all your strokes. Wait for the next round.',
  'no-strokes-left',
);
export const NODE_DOWN = refusal('refused', 'Your node is down. Paint again when it is back.', 'node-down');
export const NOT_SWITCHING = refusal(
  'refused',
  'Nodes can be switched only while the class tries to lose the quorum.',
  'not-switching',
);
export const JUST_SWITCHED = refusal(
  'too-fast',
  'Your node was switched a moment ago. Try again in a few seconds.',
  'just-switched',
);
export const NO_BOT_LEFT = refusal('refused', 'No bot is left to switch.', 'no-bot-left');
export const NOT_MERGING = refusal('refused', 'The class is not merging that picture now.', 'not-merging');
export const NOT_YOUR_CELL = refusal(
  'refused',
  'You have not been given that cell to merge.',
  'not-your-cell',
);
export const NO_SUCH_VERSION = refusal('refused', 'Choose one of the cell’s versions.', 'unknown-version');
export const CELL_DECIDED = refusal('refused', 'That cell has already been merged.', 'cell-decided');
export const CHOOSING_OVER = refusal('refused', 'The time to choose is over.', 'choosing-over');
