import App from './App.svelte';
import { startPage } from './page.ts';

startPage(App);
