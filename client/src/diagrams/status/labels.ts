import { t } from './messages.ts';

/** Roles that only one system has are shown as its protocol names them. */
export function roleLabel(role: string): string {
  return t.lookUp(`role.${role}`) ?? role;
}
