import { listText } from '../../describe/lists.ts';
import { requestLabel } from '../../describe/request-words.ts';
import { valueText } from '../../describe/values.ts';
import type { Simulation } from '../../engine/api.ts';
import type { OperationRecord, Stored } from '../../sim/operation.ts';
import { isCanvas } from '../../workloads/canvas.ts';
import type { Ability } from '../sides.ts';
import type { PartitionSide } from './model.ts';

/** A sentence lists so many things, and counts the rest. */
export const LISTED_MAX = 3;
const QUOTED_MAX = 44;

const ABILITIES: Readonly<Record<Ability, string>> = {
  can: 'can write',
  partly: 'can write some keys',
  'not yet': 'cannot write yet',
  cannot: 'cannot write',
};

function quote(text: string): string {
  const characters = [...text];
  return `“${characters.length <= QUOTED_MAX ? text : `${characters.slice(0, QUOTED_MAX - 1).join('')}…`}”`;
}

export function quotedValue(value: Stored): string {
  return quote(valueText(value));
}

export function quotedRequest(operation: OperationRecord): string {
  return quote(requestLabel(operation));
}

/** What a key holds: `“red”`, `nothing`, `2 conflicting versions`. */
export function heldText(values: readonly Stored[]): string {
  const [only] = values;
  if (only === undefined) return 'nothing';
  return values.length === 1 ? quotedValue(only) : `${values.length} conflicting versions`;
}

export function someOf(items: readonly string[]): string {
  return listText(items, LISTED_MAX + 1);
}

/** The canvas's keys mean nothing to a reader, so they are counted. */
export function keysText({ header }: Simulation, keys: readonly string[]): string {
  return isCanvas(header) ? `${keys.length} ${keys.length === 1 ? 'cell' : 'cells'}` : someOf(keys);
}

export function sidesText(sides: readonly Pick<PartitionSide, 'name'>[]): string {
  return sides.length > LISTED_MAX ? `${sides.length} sides` : listText(sides.map(({ name }) => name));
}

export function abilityText({
  ability,
  lacksQuorum,
}: Pick<PartitionSide, 'ability' | 'lacksQuorum'>): string {
  return `${ABILITIES[ability]}${lacksQuorum ? ' without a quorum' : ''}`;
}

export function writeCount(count: number): string {
  return `${count} ${count === 1 ? 'write' : 'writes'}`;
}

export function confirmedWritesWere(count: number): string {
  return `${count} confirmed ${count === 1 ? 'write was' : 'writes were'}`;
}
