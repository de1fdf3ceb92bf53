import { t } from './messages.ts';

const WORKLOADS = [
  'key-value',
  'cart',
  'bank',
  'seats',
  'stock',
  'feed',
  'chat',
  'lock',
  'configuration',
  'shop',
] as const;

/** What a student tries to achieve with a workload's requests. */
export function aimText(workload: string): string {
  return t(`aim.${WORKLOADS.find((id) => id === workload) ?? 'other'}`);
}
