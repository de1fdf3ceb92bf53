import type { Correction, Device, Diary } from './diary.ts';
import type { Draws } from './draws.ts';

export const PRIVATE_NOTE = 'Her phone died.';

/** Draws one of a teacher's corrections, and notes it in the diary. Returns its request, or null if it has no subject. */
export function drawCorrection(diary: Diary, draws: Draws): object | null {
  const kinds = [chooseVote, toggleCounted, changeKey, changeVote, undoQuestion, moveDevice, undoMove];
  const others = [
    choosePredictions,
    changeNumber,
    givePoints,
    givePoints,
    takePoints,
    combineRows,
    combineRows,
  ];
  return draws.pick([...kinds, ...others, toggleCounted, changeKey, moveDevice])(diary, draws);
}

function chooseVote(diary: Diary, draws: Draws) {
  diary.counts = draws.pick((['first', 'last', 'any'] as const).filter((counts) => counts !== diary.counts));
  return { counts: diary.counts };
}

function choosePredictions(diary: Diary) {
  diary.predictions = diary.predictions === 'any' ? 'right' : 'any';
  return { predictions: diary.predictions };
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

function changeNumber(diary: Diary, draws: Draws) {
  const column = draws.pick(closedColumns(diary).filter(({ asking }) => asking.within !== undefined));
  if (column === undefined) return null;
  return correct(diary, column.asking, {
    right: [draws.below(column.asking.choices)],
    within: draws.below(4),
  });
}

/** A question's point or a meeting's points, for the device that names a row. */
function givePoints(diary: Diary, draws: Draws) {
  const column = draws.pick(closedColumns(diary));
  if (column === undefined) return null;
  const gift = {
    device: draws.pick(diary.rows)[0],
    subject: draws.oneIn(2) ? column.asking : column.asking.meeting,
  };
  if (diary.gifts.some(({ device, subject }) => device === gift.device && subject === gift.subject))
    return null;
  diary.gifts.push(gift);
  return giftPatch(gift, { note: PRIVATE_NOTE });
}

export function takePoints(diary: Diary, draws: Draws) {
  const [gift] = diary.gifts.splice(draws.below(Math.max(1, diary.gifts.length)), 1);
  return gift === undefined ? null : giftPatch(gift, null);
}

function giftPatch({ device, subject }: Diary['gifts'][number], value: object | null) {
  const change =
    'number' in subject
      ? { questions: { [subject.number]: value } }
      : { meetings: { [Math.round(subject.began)]: value } };
  return { given: { [device.person]: change } };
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
  const field = draws.pick(Object.keys(correction).filter((name) => name !== 'within'));
  if (field === undefined || (field === 'right' && asking.key === null) || draws.oneIn(3)) {
    diary.corrections.delete(asking);
    return { questions: { [asking.number]: null } };
  }
  delete correction[field];
  if (field === 'right') delete correction.within;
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
  return move(diary, device, head);
}

/** Combines two of one student's rows, in either direction, so that combined rows are combined again. */
function combineRows(diary: Diary, draws: Draws) {
  const byStudent = Map.groupBy(diary.rows, ([{ identity }]) => identity.split(' as ')[0]);
  const rows = draws.pick([...byStudent.values()].filter(({ length }) => length > 1));
  if (rows === undefined) return moveDevice(diary, draws);
  const [[dropped], [kept]] = draws.shuffled(rows);
  return move(diary, dropped, kept);
}

/** Without a target, it undoes the device's correction. Null if the rows would then go round in a circle. */
function move(diary: Diary, device: Device, target: Device | undefined) {
  const tie = (to: Device | undefined) =>
    to === undefined ? diary.moved.delete(device) : diary.moved.set(device, to);
  const before = diary.moved.get(device);
  tie(target);
  if (diary.headOf(device) !== null) return { rows: { [device.person]: target?.person ?? null } };
  tie(before);
  return null;
}

function undoMove(diary: Diary, draws: Draws) {
  const device = draws.pick([...diary.moved.keys()]);
  if (device === undefined) return null;
  return move(diary, device, undefined);
}

function closedColumns(diary: Diary) {
  return diary.columnsOn(null).filter(({ asking }) => asking.state !== 'open');
}

function correct(diary: Diary, asking, correction: Correction) {
  const { within, ...before } = diary.correctionOf(asking);
  const kept = within !== undefined && correction.right === undefined && { within };
  diary.corrections.set(asking, { ...before, ...kept, ...correction });
  return { questions: { [asking.number]: correction } };
}
