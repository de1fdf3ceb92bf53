import { capitalize } from './format.ts';
import { t } from './messages.ts';

/** `Group A`. A teacher may have typed the word as part of the name. */
export function groupName(name: string): string {
  return /^group\b/i.test(name) ? name : t('group', { name });
}

/** A replica's role in plain words. Rarer roles are shown as their protocol names them. */
export function roleName(role: string): string {
  return t.lookUp(`role.${role}`) ?? capitalize(role);
}
