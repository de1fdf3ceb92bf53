import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { ignoreSecondClick } from './second-click.ts';

export function openOverviewBy(click: MouseEvent, classroom: ConsoleClassroom): void {
  ignoreSecondClick(click);
  classroom.overlay = 'overview';
}
