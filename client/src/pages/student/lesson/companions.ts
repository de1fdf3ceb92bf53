import type { OwnGoal, PhoneStep } from '#shared/teaching/slide.ts';
import { formatList } from '#shared/text/lists.ts';
import { t } from './messages.ts';

/** Whom a student decides with. `team`: its name; null if the class has only one. */
export function teammatesText(
  { count, names }: NonNullable<PhoneStep['teammates']>,
  team: string | null,
): string {
  if (count === 0) return t('team.alone');
  if (names.length === 0) return team === null ? t('team.wholeClass') : t('team.unnamed', { count, team });
  const unnamed = count > names.length ? [t('team.more', { count: count - names.length })] : [];
  return t('team.named', { names: formatList([...names, ...unnamed]) });
}

/** The others in a student's cluster, group by group. */
export function partnersText({ partners, hasStandIns }: OwnGoal): string {
  if (partners.length === 0) return t(hasStandIns ? 'partners.bot' : 'partners.none');
  const groups = [...new Set(partners.map(({ group }) => group))].map((group) => {
    const names = formatList(
      partners
        .filter((partner) => partner.group === group)
        .map(({ name, node }) => (name === null ? node : `${name} (${node})`)),
    );
    return group === null ? names : t('partners.inGroup', { names, group });
  });
  return t('partners.named', { partners: groups.join('; ') });
}
