import { duration } from '../words.ts';

export const timelineWords = {
  partition: 'partition',
  single: 'link down',
  partial: 'partial partition',
  flapping: (label: string): string => `flapping ${label}`,
  clientsOnly: 'clients blocked',
  replicasOnly: 'copies cannot sync',
  blocked: (from: string, to: string): string => `blocked: ${from} → ${to}`,
  between: (label: string, sides: readonly string[]): string => `${label}: ${sides.join(' | ')}`,
  slow: (delay: number): string => `slow link, ${duration(delay)}`,
  lossy: (perMillion: number): string => `${perMillion / 10_000}% lost`,
  nodes: (count: number): string => `${count} nodes`,
  onKey: (request: string, key: string): string => `${request} (${key})`,
  crash: 'crashed',
  freeze: 'frozen',
  lease: 'holds the lease',
  expiring: 'holds the lease until it expires',
  took: (outcome: string, time: number): string => `${outcome} after ${duration(time)}`.trim(),
  stamped: (atTime: string): string => `stamped ${atTime}`,
  recovered: (isCommitted: boolean): string => `restarted, log: ${isCommitted ? 'commit' : 'no decision'}`,
  unexplained: 'impossible',
  omitted: (count: number): string =>
    `${count} more ${count === 1 ? 'request is' : 'requests are'} not shown`,
};
