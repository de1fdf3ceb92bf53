import '../../../client/src/styles/fonts.css';
import '../../../client/src/styles/tokens.css';
import '../../../client/src/styles/base.css';
import { flushSync, mount, unmount, type ComponentProps } from 'svelte';
import SlideView from '../../../client/src/slides/SlideView.svelte';

let shown: ReturnType<typeof mount> | undefined;

/** Draws a slide, and resolves when its text has been fitted. */
async function showSlide(props: ComponentProps<typeof SlideView>): Promise<void> {
  if (shown !== undefined) await unmount(shown);
  shown = mount(SlideView, { target: document.getElementById('app') ?? document.body, props });
  flushSync();
  await document.fonts.ready;
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

Object.assign(window, { showSlide });
