import type { View } from '../../../../../shared/scene/view.ts';

/** `auto`: the view that suits the system and workload. */
export type ViewChoice = View['kind'] | 'auto';
