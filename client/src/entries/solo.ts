import { begin } from './page.ts';
import Solo from '../pages/solo/Solo.svelte';

begin(Solo);
