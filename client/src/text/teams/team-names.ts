import { t } from './messages.ts';

/** The name of the team that plays a cluster, which is numbered from 1: `Ants`, `Bears`, and later `Ants 2`. */
export function teamName(cluster: number): string {
  const names = t('names').split(' ');
  const name = names[(cluster - 1) % names.length] ?? '';
  return cluster > names.length ? `${name} ${Math.ceil(cluster / names.length)}` : name;
}

/** `A` for the Ants, and `A2` for Ants 2. */
export function teamInitial(cluster: number): string {
  const [name = '', lap = ''] = teamName(cluster).split(' ');
  return name.charAt(0) + lap;
}
