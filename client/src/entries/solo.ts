import { startPage } from './page.ts';
import Solo from '../pages/solo/Solo.svelte';

startPage(Solo);
