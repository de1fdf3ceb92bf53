import '#client/src/ui/styles/fonts.css';
import '#client/src/ui/styles/tokens.css';
import '#client/src/ui/styles/base.css';
import { flushSync, mount, unmount, type ComponentProps } from 'svelte';
import Picture from '#client/src/features/slides/Picture.svelte';
import SlideView from '#client/src/features/slides/SlideView.svelte';
import Ending from '#client/src/features/wall/ending/Ending.svelte';

let shown: ReturnType<typeof mount> | undefined;

/** Draws a slide or a class's ending, and resolves when its text has been fitted. */
async function show(props: ComponentProps<typeof SlideView> | ComponentProps<typeof Ending>): Promise<void> {
  if (shown !== undefined) await unmount(shown);
  const target = document.getElementById('app') ?? document.body;
  target.replaceChildren();
  shown = 'slide' in props ? mount(SlideView, { target, props }) : mount(Ending, { target, props });
  await settle();
}

/** Draws a scene as a phone's page does: in a box that may grow, with a margin at each side. */
async function showPicture(props: ComponentProps<typeof Picture>): Promise<void> {
  if (shown !== undefined) await unmount(shown);
  const target = document.createElement('div');
  target.style.cssText = 'display: grid; align-self: start; min-height: 8rem; margin-inline: 12px';
  document.getElementById('app')?.replaceChildren(target);
  shown = mount(Picture, { target, props });
  await settle();
}

async function settle(): Promise<void> {
  flushSync();
  await document.fonts.ready;
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

Object.assign(window, { show, showPicture });
