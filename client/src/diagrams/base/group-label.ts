import { t } from '../../text/messages.ts';
import { groupName } from '../../text/names.ts';

export function groupLabel(name: string): string {
  return name === '' ? t('noGroup') : groupName(name);
}
