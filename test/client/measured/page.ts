import '#client/src/ui/styles/tokens.css';
import '#client/src/ui/styles/base.css';
import { mount } from 'svelte';
import Diagram from './Diagram.svelte';
import Measured from './Measured.svelte';
import SlideMotion from './SlideMotion.svelte';

const target = document.getElementById('app');
const query = new URLSearchParams(location.search);
const page = query.has('diagram') ? Diagram : query.has('lesson') ? SlideMotion : Measured;
if (target !== null) mount(page, { target });
