import { CHAIN_START, encodeLine, type Line } from './codec.ts';
import { checkpointLine, entryLine, headerLine, writtenAfter, type Recording } from './recording.ts';

/** The parts of a recording's text. Without checkpoints a replay works them out. */
type Written = Pick<Recording, 'header' | 'entries'> & Partial<Pick<Recording, 'checkpoints'>>;

/** A run as the text of a recording. */
export function recordingText({ header, entries, checkpoints = [] }: Written): string {
  const lines: Line[] = [headerLine(header)];
  let next = 0;
  for (const entry of entries) {
    for (let checkpoint = checkpoints[next]; checkpoint !== undefined; checkpoint = checkpoints[++next]) {
      if (writtenAfter(checkpoint) >= entry.seq) break;
      lines.push(checkpointLine(checkpoint));
    }
    lines.push(entryLine(entry));
  }
  lines.push(...checkpoints.slice(next).map(checkpointLine));
  let chain = CHAIN_START;
  return lines
    .map((line) => {
      const encoded = encodeLine(line, chain);
      chain = encoded.chain;
      return `${encoded.text}\n`;
    })
    .join('');
}
