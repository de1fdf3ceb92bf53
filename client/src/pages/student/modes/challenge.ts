import ChallengePage from '../challenge/ChallengePage.svelte';
import type { PageMode } from './mode.ts';

export const mode: PageMode = { Page: ChallengePage };
