import {
  abilityOf,
  inOrder,
  sideName,
  type Ability,
  type SideView,
  type SituationView,
} from '#shared/analysis/sides.ts';
import type { GroupView } from '../../../diagrams/status/groups.ts';
import { headlineTones } from '../../../diagrams/status/tones.ts';
import { t as statusText } from '../../../diagrams/status/messages.ts';
import { sideStateText, situationText } from '../../../diagrams/status/situation-text.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { formatList } from '../../../text/lists.ts';
import { t } from '../messages.ts';
import { sidesLabel } from '../../../text/narrative/sides-label.ts';

const ORDER: readonly Ability[] = ['can', 'partly', 'not yet', 'cannot'];
/** So many names have room in a line that is read from afar. */
const NAMES_MAX = 3;

/** Says who can write. Nodes that are cut off from those that can are always mentioned. */
export function writeAvailabilityOf(situation: SituationView, groups: readonly GroupView[]): HeadlineText {
  const { headline, conflicts, isSplit } = situation;
  const sides = inOrder(situation.sides, groups);
  const whole = {
    tone: headlineTones[headline],
    term: statusText(`headline.${headline}`),
    detail: situationText(situation),
  };
  const saying = (text: string): HeadlineText => ({ ...whole, text });
  if (headline === 'healing') return saying(t('healing'));
  if (headline === 'conflicts')
    return { ...saying(t('meet', { keys: conflicts })), term: statusText('conflictCount', { conflicts }) };
  const sidesThat = (ability: Ability): readonly SideView[] =>
    sides.filter((side) => abilityOf(side) === ability);
  const nameAll = (some: readonly SideView[]): string =>
    sidesLabel(some.map((side) => sideName(side, groups, sides)));
  const shut = sidesThat('cannot');
  if (isSplit) {
    const apart = nameAll(sides.filter((side) => !shut.includes(side)));
    const rest = shut.length === 0 ? '' : ` ${t('cannot', { who: nameAll(shut) })}`;
    return saying(t('apart', { who: apart }) + rest);
  }
  const present = ORDER.filter((ability) => sidesThat(ability).length > 0);
  const [best = 'cannot'] = present;
  if (sides.length < 2 || (present.length === 1 && best !== 'can')) {
    return saying(
      best === 'can' || best === 'partly'
        ? t(`can.${best}`, { who: runners(groups, sides) })
        : t(`nobody.${best}`),
    );
  }
  const parts = present.map((ability) => {
    const names = nameAll(sidesThat(ability));
    if (ability === 'cannot') return t('cannot', { who: names });
    return ability === 'not yet' ? t('notYet', { who: names }) : t(`can.${ability}`, { who: names });
  });
  const worst = sidesThat(present.at(-1) ?? 'cannot')[0];
  const detail =
    worst === undefined
      ? ''
      : statusText('namedSide', { side: sideName(worst, groups, sides), state: sideStateText(worst) });
  const term =
    worst === undefined || worst.unreachableLeader !== undefined ? '' : statusText(`headline.${worst.state}`);
  return { text: parts.join(' '), tone: 'info', term, detail };
}

/** Who is meant where there is one side: everybody, or all but those whose nodes are down. */
function runners(groups: readonly GroupView[], sides: readonly SideView[]): string {
  const missing = groups.flatMap(({ nodes }) =>
    nodes.filter((node) => !sides.some((side) => side.nodes.includes(node))),
  );
  if (missing.length === 0) return t('everybody');
  return missing.length <= NAMES_MAX ? t('allBut', { names: formatList(missing) }) : t('runners');
}
