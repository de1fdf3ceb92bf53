// First, so that the global styles precede those of all components.
import { startPage } from './page.ts';
import App from './App.svelte';

startPage(App);
