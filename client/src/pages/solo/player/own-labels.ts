import type { Mover } from '../../../text/decisions.ts';
import { t } from './messages.ts';

/** The run that a class would call its own is the player's. */
export function runLabel(label: string, isUnnamedOwnRun = false): string {
  return isUnnamedOwnRun ? t('yourRun') : label;
}

export function moverAt(node: string, isOwn: boolean): Mover {
  return isOwn ? 'you' : { name: t('bot', { node }) };
}
