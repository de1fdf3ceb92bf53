import { groupBy } from '#shared/base/group-by.ts';
import { lookUp } from '#shared/base/table.ts';
import { labelMessage } from '#shared/describe/messages/index.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import type { NodeId, OperationRequest, StoredValue } from '#shared/sim/operation.ts';
import type { InFlightMessage, TimelineEvent } from '#shared/sim/timeline.ts';
import { playScript, type Step } from '../control/script.ts';
import { hintedValues, KeyProbe } from './key-probe.ts';

/** Requests of other kinds compute with a key's value, which a tag would change. */
const BLIND_KINDS: readonly OperationRequest['kind'][] = ['read', 'write', 'delete'];
/** So much of a value stays in its tag, for the systems that break ties by value. */
const PREFIX_LENGTH = 12;

/** For each value, the ID of the request that wrote it. Null if that was before the round. */
export type WriterIds = readonly (string | null)[];

/** The keys to which `steps` write a value that another request has also written. */
export function keysWithRepeats(simulation: Simulation, steps: readonly Step[]): Set<string> {
  const requests = steps.flatMap(({ command }) => (command.kind === 'operate' ? command.operation : []));
  const computed = requests.filter(({ kind }) => !BLIND_KINDS.includes(kind));
  const untaggable = new Set(computed.flatMap(({ key, to = key }) => [key, to]));
  const written = new Set(requests.flatMap(({ kind, key }) => (kind === 'write' ? key : [])));
  const writes = [...simulation.world.operations, ...requests].filter(
    ({ kind, key }) => kind === 'write' && written.has(key),
  );
  const repeating = [...groupBy(writes, ({ key }) => key)].filter(
    ([key, ofKey]) => !untaggable.has(key) && new Set(ofKey.map(({ value }) => value)).size < ofKey.length,
  );
  return new Set(repeating.map(([key]) => key));
}

/**
 * Tells equal values apart. It plays the round a second time with a unique tag in place of each written value. A
 * store passes values on without looking at them, so each tag goes wherever its write goes in the real run.
 *
 * MongoDB does look: it skips a write that changes nothing. Once the two runs send different messages, the twin stops
 * and names no more writers.
 *
 * It is needed because students choose among a few values, and most databases do not record who wrote one. It about
 * doubles the time to trace a round, so it runs only if a followed key's values repeat. It does not tag the items of
 * lists and sets, and supplies nothing but the writers: all else in a journey comes from the real run.
 */
export class TaggedTwin {
  readonly #keys: ReadonlySet<string>;
  readonly #simulation: Simulation;
  readonly #probes = new Map<string, KeyProbe>();
  /** By tag. */
  readonly #writes = new Map<StoredValue, { readonly value: StoredValue; id: string | null }>();
  /** The messages of the last `play`, and how many of them the real run has sent since. */
  #messages: InFlightMessage[] = [];
  #sentCount = 0;
  #lastSent: InFlightMessage | undefined;
  #hasDiverged = false;

  /** Keep it ahead of `real` with `play`, and pass the events of `real` to `observe`. */
  constructor(real: Simulation, keys: ReadonlySet<string>) {
    this.#keys = keys;
    this.#simulation = createSimulation(real.header, real.save());
    this.#simulation.world.observe = (event) => {
      if (event.kind === 'sent') this.#messages.push(event.flight);
      if (event.kind !== 'invoked') return;
      const write = this.#writes.get(event.operation.value ?? null);
      if (write !== undefined) write.id = event.operation.id;
    };
  }

  /** The keys whose writers it can still name. */
  get keys(): Iterable<string> {
    return this.#hasDiverged ? [] : this.#keys;
  }

  play(steps: readonly Step[], end: number): void {
    if (!this.#isInStep()) return;
    [this.#messages, this.#sentCount] = [[], 0];
    const tagged = steps.map((step) => this.#tag(step));
    playScript({ simulation: this.#simulation, steps: tagged, end }, { control: null });
  }

  observe(event: TimelineEvent): void {
    if (event.kind !== 'sent' || this.#hasDiverged) return;
    const twin = this.#messages[this.#sentCount++];
    this.#hasDiverged = twin?.to !== event.flight.to || twin.at !== event.flight.at;
    this.#lastSent = twin;
  }

  /** Whether the message that the real run is sending carries values, but none from this write. */
  isSendingOtherWrite(id: string): boolean {
    if (this.#hasDiverged || this.#lastSent === undefined) return false;
    const { values } = labelMessage(this.#simulation.header, this.#lastSent.body);
    const carried = values.flatMap((value) => this.#writes.get(value) ?? []);
    return carried.length > 0 && !carried.some((write) => write.id === id);
  }

  /** Who wrote the values of a node's copy and of its hints, as the real run has them now. */
  writersOn(
    node: NodeId,
    key: string,
    real: { readonly values: readonly StoredValue[] | null; readonly hint: readonly StoredValue[] | null },
  ): { readonly writerIds?: WriterIds; readonly hintWriterIds?: WriterIds } {
    if (!this.#keys.has(key) || !this.#isInStep()) return {};
    const probe = this.#probes.get(key) ?? new KeyProbe(this.#simulation, key);
    this.#probes.set(key, probe);
    const view = probe.view(node);
    const writerIds = this.#match(real.values ?? [], lookUp(view.data, key)?.values ?? []);
    const hintWriterIds = this.#match(real.hint ?? [], hintedValues(view, key) ?? []);
    return { ...(writerIds && { writerIds }), ...(hintWriterIds && { hintWriterIds }) };
  }

  /** Call it only when both runs have reached the same time. */
  #isInStep(): boolean {
    this.#hasDiverged ||= this.#sentCount !== this.#messages.length;
    return !this.#hasDiverged;
  }

  #tag(step: Step): Step {
    const { command } = step;
    if (command.kind !== 'operate') return step;
    const { kind, key, value = null } = command.operation;
    if (kind !== 'write' || value === null || !this.#keys.has(key)) return step;
    const tag = `${Array.from(String(value)).slice(0, PREFIX_LENGTH).join('')} #tag${this.#writes.size}`;
    this.#writes.set(tag, { value, id: null });
    return { ...step, command: { ...command, operation: { ...command.operation, value: tag } } };
  }

  /** Siblings may be in another order in the twin. Undefined if it has other values, or more: CouchDB merges equal edits. */
  #match(values: readonly StoredValue[], tags: readonly StoredValue[]): WriterIds | undefined {
    if (tags.length !== values.length) return undefined;
    const unmatched = tags.map((tag) => this.#writes.get(tag) ?? { value: tag, id: null });
    const ids: (string | null)[] = [];
    for (const value of values) {
      const index = unmatched.findIndex((write) => write.value === value);
      if (index === -1) return undefined;
      ids.push(unmatched.splice(index, 1)[0]?.id ?? null);
    }
    return ids;
  }
}
