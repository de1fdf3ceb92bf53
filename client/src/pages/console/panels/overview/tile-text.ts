import { t as planText } from '#shared/plans/messages.ts';
import { itemKindText } from '#shared/plans/titles.ts';
import type { Entry } from '#shared/sequence/entries.ts';
import { entryTitle } from '#client/src/features/sequence/entry-title.ts';
import { rowTitleOf } from '../../state/plan/row-text.ts';
import { t } from './messages.ts';
import type { Tile } from './tiles.ts';

/** The title of slides is often the heading of their first page, so it is hidden with that page. */
export function titleOf(tile: Tile, isPresenting: boolean): string {
  if (tile.state === 'shown') return entryTitle(tile.entry);
  return isPresenting && tile.slide !== null ? kindOf(tile) : rowTitleOf(tile.row, isPresenting);
}

/** Such as “Live round” or “Slide 7”. */
export function kindOf(tile: Tile): string {
  if (tile.slide !== null) return t('slide', { number: tile.slide.number });
  if (tile.state === 'shown') return entryKindOf(tile.entry);
  const { item } = tile.row;
  return item.kind === 'round' ? planText('kind.round') : itemKindText(item);
}

function entryKindOf(entry: Entry): string {
  switch (entry.kind) {
    case 'pages':
    case 'slides':
      return planText('kind.pause');
    case 'question':
      return entry.skill === undefined ? planText('kind.question') : t('case');
    case 'round':
    case 'comparison':
      return planText('kind.round');
    case 'lesson':
      return planText('kind.lesson');
    case 'ending':
      return t('end');
  }
}
