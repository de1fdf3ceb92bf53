import type { Correction, Diary } from './diary.ts';
import type { Draws } from './draws.ts';

/** Draws one of a teacher's corrections, and notes it in the diary. Returns its request, or null if it has no subject. */
export function drawCorrection(diary: Diary, draws: Draws): object | null {
  const kinds = [chooseVote, toggleCounted, changeKey, changeVote, undoQuestion, moveDevice, undoMove];
  return draws.pick([...kinds, toggleCounted, changeKey, moveDevice])(diary, draws);
}

function chooseVote(diary: Diary, draws: Draws) {
  diary.counts = draws.pick((['first', 'last', 'any'] as const).filter((counts) => counts !== diary.counts));
  return { counts: diary.counts };
}

function toggleCounted(diary: Diary, draws: Draws) {
  const column = draws.pick(closedColumns(diary));
  if (column === undefined) return null;
  const { asking, isCounted } = column;
  const needsKey = !isCounted && diary.rightChoicesOf(asking).length === 0;
  const key = needsKey && { right: [draws.below(asking.choices)] };
  return correct(diary, asking, { isCounted: !isCounted, ...key });
}

function changeKey(diary: Diary, draws: Draws) {
  const column = draws.pick(closedColumns(diary).filter(({ asking }) => !/goal|case/.test(asking.kind)));
  if (column === undefined) return null;
  const { asking } = column;
  const right = new Set([draws.below(asking.choices), ...(draws.oneIn(3) ? [asking.key ?? 0] : [])]);
  return correct(diary, asking, { right: [...right].sort() });
}

function changeVote(diary: Diary, draws: Draws) {
  const discussed = closedColumns(diary).filter(({ asking }) =>
    asking.answers.some(({ round }) => round > 0),
  );
  const column = draws.pick(discussed);
  if (column === undefined) return null;
  return correct(diary, column.asking, { vote: diary.counts === 'first' ? 'last' : 'first' });
}

/** Undoes all corrections of a question, or one. A question without a key of its own cannot count without the teacher's. */
function undoQuestion(diary: Diary, draws: Draws) {
  const asking = draws.pick([...diary.corrections.keys()]);
  if (asking === undefined) return null;
  const correction = diary.correctionOf(asking);
  const field = draws.pick(Object.keys(correction));
  if (field === undefined || (field === 'right' && asking.key === null) || draws.oneIn(3)) {
    diary.corrections.delete(asking);
    return { questions: { [asking.number]: null } };
  }
  delete correction[field];
  return { questions: { [asking.number]: { [field]: null } } };
}

/** Confirms or separates a student's later device, or combines a nickname's row with its student's. */
function moveDevice(diary: Diary, draws: Draws) {
  const firstOf = (identity: string) => diary.devices.find((device) => device.identity === identity);
  const ownerOf = ({ identity }) => firstOf(identity.split(' as ')[0]);
  const device = draws.pick(diary.devices.filter((one) => ownerOf(one) !== one));
  if (device === undefined) return null;
  const isRecognised = device.identity === ownerOf(device).identity;
  const head = isRecognised && draws.oneIn(3) ? device : ownerOf(device);
  diary.moved.set(device, head);
  return { rows: { [device.person]: head.person } };
}

function undoMove(diary: Diary, draws: Draws) {
  const device = draws.pick([...diary.moved.keys()]);
  if (device === undefined) return null;
  diary.moved.delete(device);
  return { rows: { [device.person]: null } };
}

function closedColumns(diary: Diary) {
  return diary.columnsOn(null).filter(({ asking }) => asking.state !== 'open');
}

function correct(diary: Diary, asking, correction: Correction) {
  diary.corrections.set(asking, { ...diary.correctionOf(asking), ...correction });
  return { questions: { [asking.number]: correction } };
}
