import LessonPage from '../presenter/LessonPage.svelte';
import type { ConsolePage } from './mode.ts';

export const page: ConsolePage = { Page: LessonPage };
