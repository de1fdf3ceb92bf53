import { renderUnicodeCompact } from 'uqr';
import { isLoopback } from './network/urls.ts';

/** Facts that the person who started the server has to know. */
export interface Started {
  /** Where it can be reached, the best first. */
  readonly addresses: readonly string[];
  readonly port: number;
  /** Where recordings are kept. */
  readonly where: string;
  /** Whether INSTRUCTOR_PASSWORD is set. */
  readonly hasPassword: boolean;
  /** True at a terminal, which shows colours; false where it goes into a file. */
  readonly isTerminal: boolean;
}

/** Tells where to open a classroom, where students come in, and where the recordings are. */
export function banner({ addresses, port, where, hasPassword, isTerminal }: Started): string {
  const [first = `http://localhost:${port}`] = addresses;
  const open = addresses.find(isLoopback) ?? first;
  const lines = [
    '',
    'Quorum Call is running.',
    '',
    `Open a classroom:  ${open}/`,
    '',
    'Students join with their code at',
    ...addresses.map((address) => `  ${address}/`),
    '',
    qrCode(`${first}/`, isTerminal),
    '',
    `Recordings are kept in ${where}`,
    hasPassword
      ? 'Opening classes, listing recordings and /metrics need the instructor password.'
      : 'Anyone who can reach this server can open classes and read all recordings. Set INSTRUCTOR_PASSWORD to restrict that.',
    `listening on ${port}`,
  ];
  if (addresses.every(isLoopback)) {
    lines.push(
      '',
      'Only this machine can reach these addresses. Connect to a network, and unset HOST or set it to 0.0.0.0.',
      "In a container, set PUBLIC_URL to the host's address. In WSL 2, turn on mirrored networking.",
    );
  }
  return lines.join('\n');
}

/**
 * A code of characters that are as light as the terminal's text. A scanner needs dark on light, so at a terminal black
 * and white are said: its own colours may be the other way round.
 */
function qrCode(text: string, isTerminal: boolean): string {
  const code = renderUnicodeCompact(text, { border: 2 });
  if (!isTerminal) return code;
  // The 256 colours, because themes give others to the first sixteen.
  const paint = (line: string) => `\x1b[38;5;231;48;5;16m${line}\x1b[0m`;
  return code.split('\n').map(paint).join('\n');
}
