import { begin } from './page.ts';
import Solo from './solo/Solo.svelte';

begin(Solo);
