import { available } from '../../../../../shared/describe/messages/available.ts';
import { etcd } from '../../../../../shared/describe/messages/etcd.ts';
import type { labelMessage, MessageLabel } from '../../../../../shared/describe/messages/index.ts';
import { labelBody, type Labeller } from '../../../../../shared/describe/messages/labeller.ts';
import type { Choice } from '../../../../../shared/engine/api.ts';
import type { MessageBody } from '../../../../../shared/sim/node.ts';
import { LazyTable } from '../../../net/lazy-table.svelte.ts';

/** The systems of the three rounds. The labels of all others are several times as large, so they are fetched on demand. */
const BUNDLED: ReadonlyMap<string, Labeller> = new Map([
  ['etcd', etcd],
  ['last-write-wins', available],
  ['vector-clock', available],
]);

const FETCHED = new LazyTable<'all', { readonly labelMessage: typeof labelMessage }>({
  all: () => import('../../../../../shared/describe/messages/index.ts'),
});

export const loadLabels = (): Promise<void> => FETCHED.load('all');

/** Null while the system's labels are not at hand. */
export function labelOf(choice: Pick<Choice, 'system' | 'stores'>, body: MessageBody): MessageLabel | null {
  const labeller = choice.stores === undefined ? BUNDLED.get(choice.system) : undefined;
  if (labeller !== undefined) return labelBody(labeller, body);
  const all = FETCHED.get('all');
  return all === null || all === 'failed' ? null : all.labelMessage(choice, body);
}
