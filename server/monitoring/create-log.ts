import { pino, type DestinationStream } from 'pino';
import type { Log } from './log.ts';

export function createLog(level: string, destination?: DestinationStream): Log {
  // Standard output is reserved for the banner: the addresses and the QR code.
  return pino({ level, base: undefined }, destination ?? standardError());
}

function standardError(): DestinationStream {
  const destination = pino.destination({ dest: 2, sync: true });
  // The terminal may be closed while the server keeps running.
  destination.on('error', () => undefined);
  return destination;
}
