import type { LogEntry } from '#shared/scene/model.ts';

export const partWords = {
  logCell: (index: number | undefined): string => (index === undefined ? 'log' : `#${index}`),
  notCommitted: 'not committed',
  noCopy: 'no copy',
  term: (term: number): string => `term ${term}`,
  ahead: 'ahead of the others',
  changed: 'changed',
  was: (value: string): string => `was ${value}`,
  holds: (what: string): string => `holds ${what}`,
  inStore: (store: string): string => `in ${store}`,
  keeps: (what: string): string => `keeps ${what}`,
  removed: (item: string): string => `${item} removed`,
  resurrected: (item: string): string => `${item} is back`,
  from: (text: string, sender: string): string => `${text} from ${sender}`,
  entry: (index: number | undefined): string => (index === undefined ? 'log entry' : `log entry ${index}:`),
  siblings: (values: readonly string[]): string => values.join(' and '),
  states: {
    committed: 'committed',
    uncommitted: 'uncommitted',
    'rolled-back': 'rolled back',
  } satisfies Record<LogEntry['state'], string>,
};
