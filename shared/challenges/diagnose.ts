import { describeAtLine } from './judge.ts';
import type { Failure } from './report.ts';
import type { Rules } from './rules.ts';
import { Run } from './run.ts';
import { SLIP_KINDS, type Sandbox } from './sandbox.ts';
import type { Schedule } from './schedule.ts';

/** Repeats a failed run to look for a JavaScript slip, so that the student does not blame the algorithm for it. */
export function diagnose(sandbox: Sandbox, rules: Rules, schedule: Schedule, failure: Failure): Failure {
  const { verdict, summary } = failure;
  if (verdict === 'undecided') return failure;
  const slips = sandbox.findSlips(() => void new Run(sandbox, rules.service, schedule));
  const [slip] = SLIP_KINDS.flatMap((kind) => slips.filter((each) => each.kind === kind));
  if (slip === undefined) return failure;
  // No slip is the reason why a program fails the proof.
  if (slip.kind === 'hint' || verdict === 'crashed' || rules.test === 'proof') {
    return { ...failure, summary: `${summary} Also check this: ${describeAtLine(slip)}` };
  }
  // A corrupt message often has its cause or its effect in another slip.
  const related =
    slip.kind === 'message'
      ? slips.find(({ kind, reason }) => kind === 'code' && reason !== slip.reason)
      : undefined;
  const sentences = (related === undefined ? [slip] : [slip, related]).map(describeAtLine).join(' ');
  return {
    ...failure,
    verdict: slip.kind === 'message' ? 'malformed' : verdict,
    summary: `${sentences} Fix that JavaScript mistake first, since it probably caused this: ${summary}`,
    line: slip.line,
  };
}
