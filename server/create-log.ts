import { pino, type DestinationStream } from 'pino';
import type { Log } from './log.ts';

export function createLog(level: string, destination?: DestinationStream): Log {
  // Standard output belongs to what a person at the terminal reads: addresses and the code to scan.
  return pino({ level, base: undefined }, destination ?? standardError());
}

function standardError(): DestinationStream {
  const destination = pino.destination({ dest: 2, sync: true });
  // The terminal may be closed while the server goes on.
  destination.on('error', () => undefined);
  return destination;
}
