import ChallengePage from '../challenge/ChallengePage.svelte';
import type { ConsolePage } from './mode.ts';

export const page: ConsolePage = { Page: ChallengePage };
