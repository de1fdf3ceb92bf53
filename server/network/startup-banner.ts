import { renderUnicodeCompact } from 'uqr';
import { OPERATOR_FRAGMENT } from '#shared/wire/operator.ts';
import { sharedUrlOf, TUNNEL_STUDENTS_MAX, type TunnelStatus } from '#shared/wire/tunnel.ts';
import { isLoopback } from './urls.ts';

const OPERATOR_NOTE =
  'Keep that address to yourself. The first browser to open it can list all classes and share the server.';

/** What the startup banner shows. */
export interface StartupInfo {
  /** The server's addresses, best first. */
  readonly addresses: readonly string[];
  readonly port: number;
  /** Where recordings are stored. */
  readonly where: string;
  /** Whether INSTRUCTOR_PASSWORD is set. */
  readonly hasPassword: boolean;
  /** Null if this start has none. */
  readonly operatorToken: string | null;
  /** False if output is redirected to a file, which cannot show colours. */
  readonly isTerminal: boolean;
}

/** Says where to open a classroom, where students join, and where recordings are stored. */
export function banner(info: StartupInfo): string {
  const { addresses, port, where, hasPassword, operatorToken, isTerminal } = info;
  const [first = `http://localhost:${port}`] = addresses;
  const lines = [
    '',
    'Quorum Call is running.',
    '',
    `Open a classroom:  ${addressToOpen(info)}`,
    ...(operatorToken === null ? [] : [OPERATOR_NOTE]),
    '',
    'Students join with their code at',
    ...addresses.map((address) => `  ${address}/`),
    '',
    qrCode(`${first}/`, isTerminal),
    '',
    `Recordings are kept in ${where}`,
    hasPassword
      ? 'Opening classes, listing recordings and /metrics need the teacher password.'
      : 'Anyone who can reach this server can open classes of their own. Set INSTRUCTOR_PASSWORD to restrict that.',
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

/** What the terminal says when the operator has signed out. `info` has the next token. */
export function signOutNotice(info: StartupInfo): string {
  return `You have signed out. To sign in again, open ${addressToOpen(info)}\n${OPERATOR_NOTE}`;
}

/** Browsers never send the part after #, so the token reaches no proxy's log. */
function addressToOpen({ addresses, port, operatorToken }: StartupInfo): string {
  const address = addresses.find(isLoopback) ?? addresses[0] ?? `http://localhost:${port}`;
  return `${address}/${operatorToken === null ? '' : OPERATOR_FRAGMENT + operatorToken}`;
}

/** What the terminal says when sharing starts, fails or stops. */
export function tunnelNotice(status: TunnelStatus, isTerminal: boolean): string {
  switch (status.state) {
    case 'starting':
      return status.isRestart
        ? 'The shared address has expired. Opening a new one, at which students must join again.'
        : 'Opening a public address. This takes about half a minute.\nIts traffic passes through Cloudflare, which can read it, including names and answers.';
    case 'on':
      return [
        `Students on any network now join with their code at\n  ${status.url}/`,
        '',
        qrCode(`${status.url}/`, isTerminal),
        '',
        'Visitors there can join and watch, but cannot open classes or list recordings.',
        `It suits one session with up to ${TUNNEL_STUDENTS_MAX} students. Semester classes and homework need a fixed address.`,
      ].join('\n');
    case 'failed':
    case 'unavailable':
      return `${sharedUrlOf(status) === null ? 'Not sharing.' : 'Sharing is interrupted.'} ${status.message}\nQuorum Call is still running at its own addresses.`;
    case 'off':
      return 'Sharing has stopped.';
  }
}

/**
 * Draws a QR code in block characters. Scanners need dark on light, so on a terminal black and white are set
 * explicitly: its own colours may be the reverse.
 */
function qrCode(text: string, isTerminal: boolean): string {
  const code = renderUnicodeCompact(text, { border: 2 });
  if (!isTerminal) return code;
  // Uses the 256-colour palette, because themes redefine the first sixteen.
  const paint = (line: string) => `\x1b[38;5;231;48;5;16m${line}\x1b[0m`;
  return code.split('\n').map(paint).join('\n');
}
