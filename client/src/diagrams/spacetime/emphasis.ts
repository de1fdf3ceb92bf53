import type { Bar } from './bars.ts';
import { sideOf, type Cone } from './causality.ts';
import type { Message, Sign } from './chunk.ts';

/** Anything in the diagram that can be selected. */
export type DiagramItem = Message | Sign | Bar;

/** How strongly an item is drawn. `past` and `future` are relative to the selected event. */
export type Strength = 'plain' | 'strong' | 'past' | 'future' | 'faint';

/** Which items to highlight. */
export type Emphasis =
  | { readonly kind: 'none' }
  | { readonly kind: 'cone'; readonly of: Message | Sign; readonly cone: Cone }
  | { readonly kind: 'operation'; readonly id: string }
  | {
      readonly kind: 'search';
      readonly found: ReadonlySet<DiagramItem>;
      readonly operations: ReadonlySet<string>;
    };

export function strengthOf(item: DiagramItem, emphasis: Emphasis): Strength {
  switch (emphasis.kind) {
    case 'none':
      return 'plain';
    case 'cone':
      if (item === emphasis.of) return 'strong';
      if (item.kind === 'message') return sideOf(item, emphasis.cone) ?? 'faint';
      return item.kind === 'sign' ? sideOfSign(item, emphasis.cone) : 'plain';
    case 'operation':
      return operationOf(item) === emphasis.id ? 'strong' : 'faint';
    case 'search': {
      const operation = operationOf(item);
      const isFound = emphasis.found.has(item) || (operation !== null && emphasis.operations.has(operation));
      return isFound ? 'strong' : 'faint';
    }
  }
}

/** The operation that an item represents or belongs to. */
export function operationOf(item: DiagramItem): string | null {
  if (item.kind === 'operation') return item.operation.id;
  return item.kind === 'message' ? item.operation : null;
}

function sideOfSign({ node, place }: Sign, { past, future }: Cone): Strength {
  if (node === null) return 'plain';
  if (place <= (past[node] ?? -Infinity)) return 'past';
  return place >= (future[node] ?? Infinity) ? 'future' : 'faint';
}
