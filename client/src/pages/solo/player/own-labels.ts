import { t as lessonText } from '#shared/teaching/messages.ts';
import type { Mover } from '../../../text/decisions.ts';
import { t } from './messages.ts';

/** The run that a class would call its own is the player's. */
export function runLabel(label: string): string {
  return label === lessonText('run.main') ? t('yourRun') : label;
}

export function moverAt(node: string, isOwn: boolean): Mover {
  return isOwn ? 'you' : { name: t('bot', { node }) };
}
