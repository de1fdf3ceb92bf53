import { keysOf, lookUp } from '#shared/base/table.ts';
import {
  OPERATION_FIELDS,
  type NodeId,
  type OperationKind,
  type OperationRequest,
  type Options,
  type OptionValue,
  type Value,
} from '#shared/sim/operation.ts';
import type { OperationOption, OptionDomain } from '#shared/systems/options.ts';
import { isTakenByNodes, type Offer, type Workload } from '#shared/workloads/workload.ts';

/** An operation as it is filled in: texts as they were typed. */
export type Draft = {
  readonly kind: OperationKind;
  readonly key: string;
  readonly value: string;
  /** The value that a compare-and-set expects; empty: nothing. */
  readonly expected: string;
  readonly to: string;
};

/** The offers on a key, in the order of the buttons. Where keys are free, all offers. */
export function offersOn({ offers, freeKeys }: Workload, key: string): Offer[] {
  return offers.filter(({ keys }) => freeKeys || keys.includes(key));
}

/** True when several people add to the thing under the key. */
export function isCollection(workload: Workload, key: string): boolean {
  return offersOn(workload, key).some(({ kind }) => kind === 'add' || kind === 'post' || kind === 'send');
}

/** Values for the quick choice at a node. */
export function quickValues(workload: Workload, { values }: Offer, node: NodeId): readonly Value[] {
  return isTakenByNodes(workload) ? [node] : values;
}

/** True when an operation must or may have this field. */
export function has(kind: OperationKind, field: 'value' | 'expected' | 'to'): boolean {
  const { must, may } = OPERATION_FIELDS[kind];
  return must.includes(field) || may.includes(field);
}

/** A typed text as a value of the workload: a whole number where all offered values are numbers. */
export function valueFrom(text: string, offered: readonly Value[]): Value {
  const typed = text.trim().normalize();
  const known = offered.find((value) => String(value) === typed);
  if (known !== undefined) return known;
  const number = Number(typed);
  return wantsNumbers(offered) && typed !== '' && Number.isSafeInteger(number) ? number : typed;
}

export function wantsNumbers(offered: readonly Value[]): boolean {
  return offered.length > 0 && offered.every((value) => typeof value === 'number');
}

/** The request that a draft stands for. Optional fields are left out where nothing was typed. */
export function requestFrom(
  { kind, key, value, expected, to }: Draft,
  offered: readonly Value[],
  options: Options,
): OperationRequest {
  const isGiven = OPERATION_FIELDS[kind].must.includes('value') || value.trim() !== '';
  return {
    kind,
    // A phone's keyboard adds a space after a word, which would make it another key.
    key: key.trim().normalize(),
    ...(has(kind, 'value') && isGiven ? { value: valueFrom(value, offered) } : {}),
    ...(has(kind, 'expected')
      ? { expected: expected.trim() === '' ? null : valueFrom(expected, offered) }
      : {}),
    ...(has(kind, 'to') ? { to } : {}),
    ...(keysOf(options).length === 0 ? {} : { options }),
  };
}

/** The options that were set, without those that this operation lacks or that are at their default. */
export function optionsFor(
  kind: OperationKind,
  known: readonly OperationOption[],
  set: Readonly<Options>,
): Options {
  const given: Options = {};
  for (const option of known) {
    const value = lookUp(set, option.name);
    if (value === undefined || value === option.default || !option.kinds.includes(kind)) continue;
    given[option.name] = value;
  }
  return given;
}

/** The first value of an option once it is asked for: its default, or the first or least that it may be. */
export function firstOf(domain: OptionDomain): OptionValue {
  switch (domain.kind) {
    case 'choice':
      return domain.default ?? domain.choices[0] ?? null;
    case 'integer':
      return domain.default ?? domain.min;
    case 'value':
      return '';
    case 'record':
      return Object.fromEntries(domain.fields.map((field) => [field.name, firstOf(field) as Value]));
  }
}
