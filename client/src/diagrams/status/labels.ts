import { t as common } from '../../text/messages.ts';
import { groupName } from '../../text/names.ts';
import { t } from './messages.ts';

export function groupLabel(name: string): string {
  return name === '' ? common('noGroup') : groupName(name);
}

/** Roles that only one system has are shown as its protocol names them. */
export function roleLabel(role: string): string {
  return t.lookUp(`role.${role}`) ?? role;
}
