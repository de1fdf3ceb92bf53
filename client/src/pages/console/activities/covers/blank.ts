import type { FindCover } from './cover.ts';
import { t } from './messages.ts';

/** The wall is black, and the next press only ends that. */
export const blankCover: FindCover = ({ classroom: { summary, cues } }) => {
  if (summary?.isBlank !== true) return null;
  const end = { label: t('blank.end'), press: () => cues.blank(false) };
  return {
    position: 'blank',
    main: end,
    back: null,
    undo: end,
    notes: [{ title: t('blank'), text: t('blank.text') }],
  };
};
