import { t } from './messages.ts';

export type Concept = Parameters<typeof t>[0];

export function conceptName(concept: Concept): string {
  return t(concept);
}
