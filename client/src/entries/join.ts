import Join from './Join.svelte';
import { startPage } from './page.ts';

startPage(Join);
