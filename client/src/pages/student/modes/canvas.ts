export { canvasMode as mode } from '../canvas/canvas-mode.ts';
