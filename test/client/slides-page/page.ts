import '#client/src/ui/styles/fonts.css';
import '#client/src/ui/styles/tokens.css';
import '#client/src/ui/styles/base.css';
import { flushSync, mount, unmount, type ComponentProps } from 'svelte';
import SlideView from '#client/src/features/slides/SlideView.svelte';
import Ending from '#client/src/features/wall/ending/Ending.svelte';

let shown: ReturnType<typeof mount> | undefined;

/** Draws a slide or a class's ending, and resolves when its text has been fitted. */
async function show(props: ComponentProps<typeof SlideView> | ComponentProps<typeof Ending>): Promise<void> {
  if (shown !== undefined) await unmount(shown);
  const target = document.getElementById('app') ?? document.body;
  shown = 'slide' in props ? mount(SlideView, { target, props }) : mount(Ending, { target, props });
  flushSync();
  await document.fonts.ready;
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

Object.assign(window, { show });
