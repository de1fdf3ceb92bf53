import type { LogEntry } from '../model.ts';
import { keyLabel } from '../nodes.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { shownValues, textOf } from '../values.ts';
import { copies } from './copies.ts';

export function log(subject: Subject): Overlay {
  if ([...subject.views.values()].every((view) => view.log === undefined)) return copies(subject);
  return {
    node: (node) => {
      const entries = (subject.view(node).log ?? []).filter(({ key }) => subject.keys.includes(key));
      if (entries.length === 0) return {};
      return {
        holdings: [],
        log: entries.map(({ key, value, state }): LogEntry => {
          const label = subject.keys.length > 1 ? keyLabel(subject, key) : null;
          return { label, text: textOf(shownValues(subject, key, [value])), state };
        }),
      };
    },
  };
}
