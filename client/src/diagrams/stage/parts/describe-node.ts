import type { Holding, SceneNode, SceneValue } from '#shared/scene/model.ts';
import { partWords as words } from './words.ts';

type Part = string | null | undefined;

/** Joins the parts that are there. */
export function join(parts: readonly Part[], separator: string): string {
  return parts.filter((part) => typeof part === 'string' && part !== '').join(separator);
}

/** Everything on a node's card, for a screen reader. */
export function describeNode({ label, role, term, holdings, log, notes, meter }: SceneNode): string {
  const entries = log.map((entry) =>
    join([words.entry(entry.index), entry.label, entry.text, words.states[entry.state]], ' '),
  );
  const facts = [
    role,
    ...holdings.map(describeHolding),
    ...entries,
    term === undefined ? null : words.term(term),
    ...notes.map(({ text }) => text),
    meter?.text,
  ];
  return join([label, join(facts, ', ')], ': ');
}

export function describeValue({ text, items, senders, resurrected = [], state, tag }: SceneValue): string {
  const messages = senders?.map((sender, i) =>
    sender === null ? items?.[i] : words.from(items?.[i] ?? '', sender),
  );
  const remarks = join(
    [state && words.states[state], ...resurrected.map(words.resurrected), tag?.text],
    ', ',
  );
  return join([join(messages ?? [text], ', '), remarks && `(${remarks})`], ' ');
}

function describeHolding(holding: Holding): string {
  const { label, values, store, pending, hint, removed = [], isChanged, was } = holding;
  if (values.length === 0) return words.noCopy;
  const held = join([label, words.siblings(values.map(describeValue)), store && words.inStore(store)], ' ');
  const change = was === null ? (isChanged ? words.changed : null) : words.was(was);
  const others = [pending && describeValue(pending), hint && words.keeps(describeValue(hint))];
  return join([words.holds(held), change, ...removed.map(words.removed), ...others], ', ');
}
